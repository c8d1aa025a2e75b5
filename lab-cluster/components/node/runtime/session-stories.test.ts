// Stories of exec, attach and port-forward, and of the programs of images that a shell starts.
import { nodeStories, shell } from '../../../testing/stories/node-story.ts';

const story = nodeStories(import.meta.dirname);
const OUTPUT = { stdout: 'true', stderr: 'true' };
const TERMINAL = { stdin: 'true', stdout: 'true', tty: 'true' };
const typed = (bytes: string, stream = 0) => ({ type: 'data', stream, bytes }) as const;
const END = { type: 'end', stream: 0 } as const;

story('exec', 'a command gets input or a terminal, and ends with its client or its container', (s) => {
  s.givenPod('p', [shell('sleep 9999')], { terminationGracePeriodSeconds: 2 });
  s.connect('p', 'exec', { ...OUTPUT, stdin: 'true', command: ['sh', '-c', 'cat; echo failed >&2; exit 3'] })(
    typed('hello'),
    END,
  );
  s.connect('p', 'exec', { ...OUTPUT, command: 'missing' });
  const talk = s.connect('p', 'exec', {
    ...TERMINAL,
    command: ['sh', '-c', 'stty size; read line; stty size; sleep 77'],
  });
  talk({ type: 'resize', columns: 100, rows: 40 }, typed('hi\r'));
  talk();
  s.connect('p', 'exec', { ...TERMINAL, command: ['sleep', '88'] })(typed('\x03'));
  s.connect('p', 'exec', { ...OUTPUT, command: ['sh', '-c', 'ps -o args | grep -c "sleep [78]"; sleep 99'] });
  s.delete('pods/p');
  s.wait(2);
  s.connect('p', 'exec', { ...OUTPUT, command: 'true' });
});

story('attach', 'a container outlasts an attached client, unless it has stdinOnce', (s) => {
  const echo = 'while read line; do echo out $line; echo err >&2; done; echo end';
  const containers = [
    shell(echo, { stdin: true }),
    shell(echo, { name: 'once', stdin: true, stdinOnce: true }),
    shell(echo, { name: 'tty', stdin: true, tty: true }),
  ];
  s.givenPod('p', containers, { restartPolicy: 'Never' });
  for (const container of ['c', 'c', 'once', 'once'])
    s.connect('p', 'attach', { ...OUTPUT, stdin: 'true', container })(typed('a\n'), END);
  s.connect('p', 'attach', { ...TERMINAL, container: 'tty' })(typed('b\r'));
  s.showLog('p', { container: 'c' });
});

story('port-forward', 'each connection reaches a port of the pod, or is refused', (s) => {
  s.givenPod('p', [shell('while true; do nc -l -p 7000 -e cat; done')]);
  const talk = s.connect('p', 'portforward');
  talk({ type: 'connect', stream: 1, port: 7000 }, typed('ping', 1));
  talk({ type: 'end', stream: 1 });
  talk({ type: 'connect', stream: 2, port: 7001 });
  talk({ type: 'connect', stream: 3, port: 7000 }, { type: 'abort', stream: 3 });
  talk({ type: 'connect', stream: 4, port: 7000 }, typed('again', 4));
});
