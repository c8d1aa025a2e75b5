// Tests which ports and addresses the command line and the variables of an unknown program make evident.
import { expect, test } from 'vitest';
import { evidentPorts } from './evident-ports.ts';

test.each([
  ['gunicorn --bind 127.0.0.1:5000 app:app', [5000], 'local 5000'],
  ['gunicorn -b :8000 app:app', [5000], '8000'],
  ['gunicorn -b 127.0.0.1:80 -b 0.0.0.0:80', [80], '80'],
  ['uvicorn main:app --host localhost', [8000], 'local 8000'],
  ['flask run --host=0.0.0.0 --port=5001', [5000, 9090], '5000, 9090, 5001'],
  ['python manage.py runserver', [8000], 'local 8000'],
  ['python manage.py runserver 0.0.0.0:8000', [8000], '8000'],
  ['serve -s build -l 4000', [3000, 3000], '4000'],
  ['http-server -p 4000', [3000], '4000'],
  ['shop serve -l 4000', [3000], '3000'],
  ['shop --host localhost --port 5432', [80], '80, 5432'],
  ['manager --metrics-bind-address=127.0.0.1:8080', [8081], '8081, local 8080'],
  ['LISTEN_ADDR=127.0.0.1:80 shop', [80], 'local 80'],
  ['DB_HOST=127.0.0.1 shop --port 99999', [80], '80'],
])('"%s" with the declared ports %j listens on %s', (line, assumed, expected) => {
  const [, name, value = '', rest = ''] = /^(?:([A-Z_]+)=(\S+) )?\S+(.*)$/.exec(line) ?? [];
  const env = name === undefined ? [] : [{ name, value }];
  const { ports, loopbackPorts } = evidentPorts({
    line,
    options: rest.trim().split(' '),
    env,
    assumed,
    ownsPorts: true,
  });
  expect(ports.map((port) => (loopbackPorts.includes(port) ? `local ${port}` : port)).join(', ')).toBe(expected);
});

test('a port that another container of the pod may have stays closed', () => {
  const start = {
    line: 'exporter --port 6379',
    options: ['--port', '6379'],
    env: [],
    assumed: [9121],
    ownsPorts: false,
  };
  expect(evidentPorts(start)).toMatchObject({ ports: [9121], loopbackPorts: [] });
});
