mvn dependency:copy-dependencies -DoutputDirectory=lib
