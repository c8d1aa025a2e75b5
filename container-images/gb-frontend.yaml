# The web page of the guestbook example. It keeps the entries in Redis, as text with commas.
image: gcr.io/google-samples/gb-frontend
describedTags: [v4, v5]
aliases: [gcr.io/google_samples/gb-frontend, us-docker.pkg.dev/google-samples/containers/gke/gb-frontend]
sizeMB: 150
ports: [80]
startTime: 400ms
memory: 15Mi
tools: [redis-cli]
page: |
  <!DOCTYPE html>
  <html>
  <head><title>Guestbook</title><style>body { font-family: sans-serif; margin: 3em; }</style></head>
  <body>
  <h1>Guestbook</h1>
  <form><input name="entry" placeholder="Messages" autofocus> <button>Submit</button></form>
  <ul></ul>
  <script>
    const show = (entries) => document.querySelector('ul').replaceChildren(...entries.map((text) => {
      const item = document.createElement('li');
      item.textContent = text;
      return item;
    }));
    const ask = async (query) => (await fetch('guestbook.php?key=messages&' + query)).json();
    const read = async () => ((await ask('cmd=get')).data || '').split(',').filter((text) => text !== '');
    document.querySelector('form').onsubmit = async (event) => {
      event.preventDefault();
      const field = event.target.entry;
      await ask('cmd=set&value=' + encodeURIComponent([...(await read()), field.value].join(',')));
      field.value = '';
      show(await read());
    };
    read().then(show);
  </script>
  </body>
  </html>
routes:
  - path: /guestbook.php
    type: application/json
    # Releases of the example name the Services differently.
    script: |
      try() {
        for host in $HOSTS; do
          if answer=$(redis-cli -h "$host" "$@" 2> /dev/null); then return 0; fi
        done
        echo '{"error": "no Redis answers"}'
        exit 1
      }
      if [ "$query_cmd" = set ]; then
        HOSTS='redis-leader redis-master'
        try SET "$query_key" "$query_value"
        echo '{"message": "Updated"}'
      else
        HOSTS='redis-follower redis-replica redis-slave'
        try GET "$query_key"
        printf '{"data": "%s"}\n' "$(printf %s "$answer" | sed 's/["\\]/\\&/g')"
      fi
logs:
  - { after: 390ms, line: "[{apache}] [mpm_prefork:notice] [pid 1] AH00163: Apache/2.4 (Debian) configured -- resuming normal operations" }
