// Stories of the commands that a user runs on a node, and tests of their units.
import { expect, test } from 'vitest';
import { nodeStories, shell } from '../../../testing/stories/node-story.ts';
import { decimalSize, humanAge } from './table.ts';

const story = nodeStories(import.meta.dirname);
const withCodes = (...commands: string[]): string => commands.map((command) => `${command}; echo "=$?"`).join('; ');

story('crictl', 'crictl lists and filters what the kubelet runs', (s) => {
  s.givenPod('web', [shell('echo one; echo two; sleep 9999'), shell('exit 2', { name: 'done' })], {
    restartPolicy: 'Never',
  });
  s.login('crictl ps -a; crictl pods; crictl images');
  s.login(
    'for f in "ps" "ps -a --name=one" "ps -p zz" "pods --name we" "pods --namespace other"; do crictl $f -q | wc -l; done',
  );
  s.login(
    'crictl logs --tail 1 $(crictl ps -q); crictl inspect $(crictl ps --all -q --name done) | grep -E "state|At|exitCode|reason"',
  );
  s.login(withCodes('crictl logs', 'crictl inspect zz', 'crictl runp'));
});

story('ctr', 'ctr runs, kills and removes containers of its own namespace', (s) => {
  const image = 'docker.io/library/busybox:1.36';
  s.login(
    withCodes(
      `ctr i pull ${image}`,
      `ctr run ${image}`,
      `ctr run --rm ${image} a echo hello`,
      `ctr run ${image} b false`,
    ),
    5,
  );
  s.login(
    withCodes(
      `ctr run -d ${image} c sleep 99`,
      `ctr run ${image} c`,
      'ctr c rm c',
      'ctr t ls',
      'ctr t kill c',
      'ctr c rm c',
      'ctr c rm c',
    ),
    3,
  );
  s.login('ctr c ls; ctr i ls; ctr version');
});

nodeStories(import.meta.dirname, { runtime: 'docker' })(
  'docker',
  'docker pulls, runs, stops and removes containers',
  (s) => {
    s.login(
      withCodes('docker run --rm busybox:1.36 echo hello', 'docker pull nginx:none', 'docker run busybox:1.36 false'),
      6,
    );
    s.login(withCodes('docker run -d --name=a -e A=1 busybox:1.36 sh -c "echo up; sleep 9999"', 'docker rm a'), 3);
    s.login(withCodes('docker ps -a', 'docker logs a', 'docker rm -f a', 'docker stop a', 'docker build'), 2);
  },
);

story('services', 'systemctl stops and starts the kubelet, and journalctl shows its log', (s) => {
  s.givenPod('web', [shell('sleep 9999')]);
  s.login('journalctl -u kubelet.service -n 1; journalctl --unit=kubelet -r --lines 1; journalctl -ucontainerd');
  s.login(
    withCodes(
      'systemctl start kubelet',
      'systemctl status kubelet | head -7',
      'systemctl status other',
      'systemctl enable kubelet',
    ),
  );
  s.login(
    withCodes(
      'systemctl stop kubelet; sleep 1',
      'systemctl is-active kubelet',
      'systemctl status kubelet | grep -E "○|Active|PID"',
    ),
    2,
  );
  s.given('the kubelet starts', () => s.login('systemctl start kubelet', 3));
  s.login(withCodes('systemctl is-active kubelet'));
});

test.each([
  [0.9, 'Less than a second'],
  [1, '1 second'],
  [59, '59 seconds'],
  [60, 'About a minute'],
  [3599, '59 minutes'],
  [3600, 'About an hour'],
  [47 * 3600, '47 hours'],
  [48 * 3600, '2 days'],
])('%d s are "%s"', (seconds, expected) => {
  expect(humanAge(seconds * 1e6)).toBe(expected);
});

test('sizes have three digits and a decimal unit', () => {
  expect([999, 1000, 73_140_000, 2e12].map(decimalSize)).toEqual(['999B', '1kB', '73.1MB', '2000GB']);
});
