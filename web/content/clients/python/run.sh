venv/bin/python produce.py
venv/bin/python transfer.py
venv/bin/python consume.py
