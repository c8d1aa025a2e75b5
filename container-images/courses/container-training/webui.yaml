# Shows how fast the workers of DockerCoins hash.
image: dockercoins/webui
describedTags: [v0.1]
sizeMB: 60
ports: [80]
memory: 25Mi
contents: busybox
stop: ignored
scriptTools: [redis-cli]
logs:
  - { after: 190ms, line: "The web UI listens on port 80" }
routes:
  - { path: /, status: 302, script: set_header Location /index.html }
  - path: /index.html
    text: |
      <!DOCTYPE html>
      <title>DockerCoins</title>
      <h1>DockerCoins</h1>
      <p id="rate">Measuring…</p>
      <script>
        let last;
        setInterval(async () => {
          const next = await (await fetch('json')).json();
          if (last && next.now > last.now)
            rate.textContent = ((next.hashes - last.hashes) / (next.now - last.now)).toFixed(1) + ' hashes a second';
          last = next;
        }, 3000);
      </script>
    type: text/html; charset=utf-8
  - path: /json
    type: application/json
    script: |
      hashes=$(redis-cli -h redis get hashes) && coins=$(redis-cli -h redis hlen wallet) || exit 1
      echo "{\"coins\":$coins,\"hashes\":${hashes:-0},\"now\":$(date +%s)}"
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
