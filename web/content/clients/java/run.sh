java -cp "lib/*" Produce.java
java -cp "lib/*" Transfer.java
java -cp "lib/*" Consume.java
