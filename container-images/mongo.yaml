# The document database.
image: mongo
tags:
  newest: ["8.3.8"]
sizeMB: 300
server: [mongod]
protocol: tcp
ports: [27017]
configuredBy: [/etc/mongo]
startTime: 1500ms
memory: 60Mi
stop: { after: 400ms }
executables: [mongod, mongos, docker-entrypoint.sh]
tools: [mongosh, mongo]
logs:
  - { after: 300ms, line: '{"t":{"$date":"{iso}"},"s":"I","c":"CONTROL","id":4615611,"ctx":"initandlisten","msg":"MongoDB starting"}' }
  - {
      after: 1490ms,
      line: '{"t":{"$date":"{iso}"},"s":"I","c":"NETWORK","id":23016,"ctx":"listener","msg":"Waiting for connections","attr":{"port":27017}}',
    }
env: { MONGO_VERSION: "{version}" }
