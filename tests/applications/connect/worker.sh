#!/bin/sh
# A distributed Kafka Connect worker. The first one also submits the connector in $CONNECTOR.
cat >"$TMPDIR/worker.properties" <<END
bootstrap.servers=$KAFKA_BOOTSTRAP_SERVERS
listeners=http://127.0.0.1:$PORT
key.converter=org.apache.kafka.connect.storage.StringConverter
value.converter=$VALUE_CONVERTER
value.converter.schemas.enable=false
plugin.discovery=service_load
group.id=connect
config.storage.topic=connect-config
offset.storage.topic=connect-offsets
offset.storage.partitions=1
status.storage.topic=connect-status
status.storage.partitions=1
scheduled.rebalance.max.delay.ms=10000
END
request() {
  curl -sf --noproxy '*' -X "$1" -H 'Content-Type: application/json' -d "${3-}" \
    "http://127.0.0.1:$PORT/connectors/test/$2" >/dev/null
}
if [ "$ODRADEK_INSTANCE" = 0 ]; then
  until request PUT config "$CONNECTOR"; do
    sleep 2
  done
  # Connect does not restart a failed task by itself.
  while sleep 30; do
    request POST 'restart?includeTasks=true&onlyFailed=true'
  done
fi &
exec java -Xmx512m -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
  org.apache.kafka.connect.cli.ConnectDistributed "$TMPDIR/worker.properties"
