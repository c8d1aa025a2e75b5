// Compares the checks with recorded answers of the real `nginx -t`. To record them again, put nginx on the PATH and set
// TRANSCRIPTS=real. The real program resolves names and binds ports, so the cases must only have loopback addresses.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { containerShell, testTranscripts } from '../../../../testing/transcripts.ts';
import { allForms } from './directive-table.ts';

const FOLDER = path.join(import.meta.dirname, 'testdata');

/**
 * Each of the first functions tests a text in one context. `forms` finds the contexts and argument counts of
 * directives.
 */
const SET_UP = String.raw`A=127.0.0.1:18080
main() { printf '%b\n' "$1" > a.conf; nginx -t -e stderr -g "user root;" -c "$PWD/a.conf" 2>&1 | sed -n 's/.*test is successful/ok/p; /emerg/{ s/.*emerg\] [0-9#:]* *//p; q; }'; }
http() { main "events {} http { $1 }"; }
server() { http "server { listen $A; $1 }"; }
location() { server "location /a { $1 }"; }
ask() { echo "$1 ;" > a.conf; answer=$(nginx -t -e stderr -c "$PWD/a.conf" 2>&1); }
forms() {
  S='http { server {'; L="$S location / {"
  for name; do
    found=
    for place in m: 'e:events {' 'u:http { upstream a {' 'h:http {' "s:$S" "i:$S if (\$uri) {" "l:$L" "j:$L if (\$uri) {" "x:$L limit_except GET {"; do
      ask "@{place#?:} $name;"
      case $answer in *'not allowed here'*|*'unknown directive'*) continue;; *'no opening'*) end='{';; *) end=';';; esac
      found=$found@{place%%:*}; text="@{place#?:} $name"
    done
    found="$found "
    for count in 0 1 2 3 4 5; do
      ask "$text $end"; text="$text $A"
      case $answer in *'number of arguments in'*) ;; *) found=$found$count;; esac
    done
    echo "$name $found$end"
  done
}`.replaceAll('@{', '${');

testTranscripts(FOLDER, {
  shell: containerShell({ environment: { NGINX_VERSION: '1.31.1' } }),
  setUp: SET_UP,
  isRecorded: true,
});

test('each directive of the table has a recorded answer, if the recorded nginx has its module', () => {
  const recorded = readFileSync(path.join(FOLDER, 'forms.txt'), 'utf8');
  expect(allForms().flatMap(({ name }) => (recorded.includes(`\n${name} `) ? [] : name))).toEqual(['stream']);
});
