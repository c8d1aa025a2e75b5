# An adapter that turns the log file of the random generator into metrics.
image: k8spatterns/random-generator-exporter
describedTags: [latest]
sizeMB: 340
ports: [9889]
memory: 15Mi
contents: debian
env: { LOG_FILE: /tmp/logs/random-generator.log }
routes:
  - path: /*
    type: text/plain
    script: |
      cat "$LOG_FILE" 2> /dev/null |
        awk -F, '{ sum += $3 } END { printf "random_generator_count %d\nrandom_generator_seconds_total %f\n", NR, sum / 1e9 }'
