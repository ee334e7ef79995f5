python3 -m venv venv
venv/bin/pip install confluent-kafka==2.17.0
