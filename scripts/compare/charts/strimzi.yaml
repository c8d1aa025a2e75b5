limit: Kafka objects are only stored.
