# A to-do list. Its settings choose between a file and PostgreSQL, and can switch on the page /config.
# Simplified: the file is plain text instead of SQLite.
image: kiamol/ch04-todo-list
describedTags: [latest]
sizeMB: 55
ports: [80]
portFrom: [ASPNETCORE_URLS]
startTime: 800ms
memory: 40Mi
contents: busybox
executables: [dotnet]
scriptTools: [jq, psql]
workingDir: /app
volumes: [/data]
env:
  ConfigController__Enabled: "false"
  ConnectionStrings__ToDoDb: Filename=/data/todo-list.db
  Logging__LogLevel__Default: Error
conditions:
  - when: { mounted: /app }
    code: 145
    log: "dotnet cannot start ToDoList.dll, because there is no such file."
    cause: a volume is mounted at /app, and hides the program that the image has there
    repair: Mount the volume at a folder of its own, such as /app/config
files:
  /app/ToDoList.dll: ""
  /app/appsettings.json: |
    { "Database": { "Provider": "Sqlite", "ReadOnly": false }, "Metrics": { "Enabled": false } }
routes:
  - path: [/, /list, /new, /config, /metrics, /diagnostics]
    script: |
      flatten() {
        [ -f "$1" ] && jq -r 'paths(type != "object" and type != "array") as $p | "\($p | join(":"))=\(getpath($p))"' "$1"
      }
      # Later lines win.
      settings=$(
        flatten /app/appsettings.json
        env | sed -n '/^[A-Za-z][^=]*__/s/__/:/gp'
        for file in /app/config/logging.json /app/config/config.json /app/secrets/secrets.json; do flatten $file; done
      )
      setting() { echo "$settings" | sed -n "s/^$1=//p" | tail -n 1; }
      part() { echo "$connection" | tr ';' '\n' | sed -n "s/^$1=//p"; }
      fail() { write_log "fail: $1"; echo "<p>The request failed: $1</p>"; exit 1; }
      sql() { PGCONNECT_TIMEOUT=5 PGPASSWORD=$(part Password) psql -h "$(part Server)" -U "$(part 'User Id')" -d "$1" -qtAc "$2" 2>&1; }
      case $(setting Logging:LogLevel:ToDoList.Pages) in Debug) write_log "dbug: $REQUEST_METHOD $REQUEST_PATH" ;; esac

      case $REQUEST_PATH in
        /diagnostics) echo "<p>Host: $HOSTNAME</p>"; exit ;;
        /config)
          [ "$(setting ConfigController:Enabled)" = true ] || { set_status 404; echo 'The page of settings is switched off.'; exit; }
          echo "<h1>Settings of $HOSTNAME</h1><pre>"
          echo "$settings" | awk -F= '{ last[$1] = $0 } END { for (key in last) print last[key] }' | sort
          echo '</pre>'
          exit ;;
        /metrics)
          [ "$(setting Metrics:Enabled)" = true ] || { set_status 404; exit; }
          set_header Content-Type text/plain
          echo "todo_tasks_created_total ${created:-0}"
          exit ;;
      esac

      read_only=$(setting Database:ReadOnly)
      provider=$(setting Database:Provider)
      connection=$(setting ConnectionStrings:ToDoDb)
      [ "$read_only" = true ] && connection=$(setting ConnectionStrings:ToDoDb-ReadOnly)
      if [ "$provider" = Postgres ]; then
        database=$(part Database)
        if ! items=$(sql "$database" 'SELECT "Item" FROM "ToDos"'); then
          case $items in *'does not exist'*) ;; *) fail "$items" ;; esac
          sql postgres "CREATE DATABASE $database" > /dev/null
          items=$(sql "$database" 'CREATE TABLE "ToDos" ("ToDoId" serial PRIMARY KEY, "Item" text)') || fail "$items"
        fi
        add() { sql "$database" "INSERT INTO \"ToDos\" (\"Item\") VALUES ('$(echo "$1" | sed "s/'/''/g")')"; }
      elif [ "$provider" = Sqlite ]; then
        file=$(part Filename)
        items=$(touch "$file" 2>&1 && cat "$file") || fail "$items"
        add() { echo "$1" >> "$file"; }
      else
        fail "the database provider $provider isn't supported"
      fi

      if [ "$REQUEST_METHOD$REQUEST_PATH" = POST/new ] && [ "$read_only" != true ]; then
        problem=$(add "$form_ToDo_Item") || fail "$problem"
        remember created $((created + 1))
        set_status 302
        set_header Location /list
        exit
      fi
      echo "<h1>To-do list</h1><p>$(setting BannerMessage)</p><p><a href=\"/list\">List</a> <a href=\"/new\">New item</a></p>"
      case $REQUEST_PATH,$read_only in
        /new,true) echo '<p>The list is read-only.</p>' ;;
        /new,*) echo '<form method="post"><input name="ToDo.Item"> <button>Add</button></form>' ;;
        /list,*) echo "$items" | sed -n 's/</\&lt;/g; s|..*|<li>&</li>|p' ;;
        *) echo "<p>Items: $(echo "$items" | grep -c .)</p>" ;;
      esac
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
