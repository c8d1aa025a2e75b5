// Tests the rules about what happens inside a pod: commands, variables, probes, users and mounts.
import { describe, expect, test } from 'vitest';

import {
  deployment,
  fixedValuesIn,
  hazardsIn,
  job,
  manifest,
  OWN_IMAGE,
  pod,
  sentencesIn,
  service,
} from './testing.ts';

type Case = readonly [string, string | readonly string[], ...string[]];

function check(cases: readonly Case[]): void {
  test.each(cases)('%s', (_, documents, ...expected) => {
    expect(hazardsIn([documents].flat())).toEqual(expected);
  });
}

const own = (fields: string, spec = ''): string => pod(`${OWN_IMAGE}, ${fields}`, spec);
const configMap = (data: string): string => manifest('v1', 'ConfigMap', 'files', `data: {${data}}`);
const secret = (fields: string): string => manifest('v1', 'Secret', 'db', fields);
const FILES = 'volumes: [{name: files, configMap: {name: files}}]';
const at = (path: string): string => `volumeMounts: [{name: files, mountPath: ${path}}]`;
const READER = deployment(
  `${OWN_IMAGE}, env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]`,
);
const POD_IP = 'env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]';

describe('commands', () => {
  check([
    ['options belong in args', own('args: [--port, "80"]')],
    ['an option cannot be the command', own('command: [--port, "80"]'), 'flag-as-command fails command[0] fixed'],
    [
      'busybox has no entry point for -c',
      pod('image: busybox, args: [-c, sleep 99]'),
      'flag-as-command fails args[0] fixed',
    ],
    [
      'a program with its arguments is not one item',
      own('command: [npm start]'),
      'command-in-one-string fails command[0] fixed',
    ],
    ['a pipeline in one item needs a shell', own('command: ["a | b"]'), 'command-in-one-string fails command[0] fixed'],
    ['the path of a program can have spaces', own('command: [/usr/lib/plexmediaserver/Plex Media Server]')],
    [
      'a script can download a program',
      job('image: alpine, command: [sh, -c, "wget -O /bin/jq shop.example.com; chmod +x /bin/jq; jq"]'),
    ],
    [
      'PATH can lead to the programs of a volume',
      job(
        'image: alpine, command: [jq], env: [{name: PATH, value: "/tools:/bin"}], volumeMounts: [{name: t, mountPath: /tools}]',
        'volumes: [{name: t, emptyDir: {}}]',
      ),
    ],
    [
      'a script can install the bash that a mounted file needs',
      [
        job(
          `image: alpine, command: [sh, -c, "apk add bash && /files/run"], ${at('/files')}`,
          FILES.replace('name: files}', 'name: files, defaultMode: 0755}'),
        ),
        configMap('run: "#!/bin/bash"'),
      ],
    ],
    [
      'node finds a file without its ending',
      [pod(`image: node, command: [node, /files/server], ${at('/files')}`, FILES), configMap('server.js: ""')],
    ],
    [
      'a variable can move the configuration of grafana',
      [
        pod(
          `image: grafana/grafana, env: [{name: GF_PATHS_CONFIG, value: /etc/grafana/own.ini}], ${at('/etc/grafana')}`,
          FILES,
        ),
        configMap('own.ini: ""'),
      ],
    ],
    [
      'an option and its value are two items',
      own('args: [--level debug]'),
      'flag-and-value-in-one-item may-fail args[0] fixed',
    ],
    ['redis splits its options itself', pod('image: redis, args: [--appendonly yes]')],
    [
      'a shell runs only the item after -c',
      own('command: [sh, -c, serve, now]'),
      'shell-arguments may-fail command[3] fixed',
    ],
    ['a script can use further items', own('command: [sh, -c, "serve $0", now]')],
    ['options of a shell come before its script', own('command: [bash, -o, pipefail, -c, --], args: [serve now]')],
    ['a shell without -c looks for a file', own('command: [sh, serve now]'), 'shell-arguments fails command[1]'],
    ['a star needs a shell', job('image: busybox, command: [cp, "/from/*", /to]'), 'needs-shell may-fail command[1]'],
    ['quotes stay in a path', own(`args: ['--config="/etc/shop"']`), 'needs-shell may-fail args[0] fixed'],
    ['&& needs a shell', own('command: [migrate, "&&", serve]'), 'needs-shell may-fail command[1]'],
    [
      '$NAME needs a shell',
      own('args: [$PORT], env: [{name: PORT, value: "1"}]'),
      'variable-not-expanded may-fail args[0] fixed',
    ],
    [
      'alpine has no bash',
      pod('image: alpine, command: [/bin/bash, -c, sleep 99]'),
      'command-not-in-image fails command[0] fixed',
    ],
    [
      'alpine has no curl',
      job('image: alpine, command: [sh, -c, curl shop]'),
      'command-not-in-image may-fail command[2]',
    ],
    ['a script can install curl', job('image: alpine, command: [sh, -c, "apk add curl; curl shop"]')],
    ['a misspelt official image is named', pod('image: ngnix'), 'image-cannot-be-pulled may-fail image fixed'],
    [
      'a local image with the tag latest is pulled',
      pod('image: my-shop:latest'),
      'image-cannot-be-pulled may-fail image fixed',
    ],
    ['the placeholder of Kubebuilder is replaced before it is applied', pod('image: controller:latest')],
    ['a local image with a version is not pulled', pod('image: my-shop:1')],
  ]);
});

describe('how long containers run', () => {
  const init = (fields: string): string => pod(OWN_IMAGE, `initContainers: [{name: first, ${fields}}]`);
  const cronJob = (seconds: number): string => {
    const template = `template: {spec: {restartPolicy: Never, containers: [{name: main, ${OWN_IMAGE}}]}}`;
    return manifest(
      'batch/v1',
      'CronJob',
      'task',
      `spec: {schedule: "@daily", startingDeadlineSeconds: ${seconds}, jobTemplate: {spec: {${template}}}}`,
    );
  };
  const lookUp = 'command: [sh, -c, "until nslookup db; do sleep 2; done"]';
  check([
    ['a base image without a command ends', deployment('image: ubuntu'), 'container-ends-at-once fails image'],
    ['a terminal keeps a shell running', deployment('image: ubuntu, stdin: true, tty: true')],
    [
      'a workload without replicas is not broken yet',
      deployment('image: ubuntu', '', 'replicas: 0'),
      'container-ends-at-once can-hang image',
    ],
    [
      'a program in the background ends the script',
      own('command: [sh, -c, "serve &"]'),
      'container-ends-at-once fails command[2]',
    ],
    [
      'a script can keep nginx in the foreground',
      pod(`image: nginx, command: [sh, -c, "echo 'daemon off;' >> /etc/nginx/nginx.conf; nginx"]`),
    ],
    ['tail can end with a process', init('image: ubuntu, command: [tail, --pid=7, -f, /dev/null]')],
    [
      'a database without replicas is not broken yet',
      deployment('image: postgres', '', 'replicas: 0'),
      'image-start-fails can-hang image',
    ],
    ["the system's whoami ends", own('command: [/usr/bin/whoami]'), 'container-ends-at-once fails command[0]'],
    ['a program in another folder may be a server with the same name', own('command: [/app/whoami]')],
    ['a CronJob misses a deadline of 0 s', cronJob(0), 'deadline-too-short may-fail startingDeadlineSeconds'],
    ['a CronJob meets a deadline of 5 s', cronJob(5)],
    ['a Job may end', job('image: busybox, command: [echo, done]')],
    [
      'a server as init container never ends',
      init('image: redis'),
      'container-never-ends fails initContainers[0].image fixed',
    ],
    ['a loop with a break can end', init('image: busybox, command: [sh, -c, "while true; do try && break; done"]')],
    ['a Job waits for its server', job('image: nginx'), 'container-never-ends can-hang image'],
    [
      'new BusyBox fails for short names',
      init(`image: busybox, ${lookUp}`),
      'lookup-of-short-name can-hang initContainers[0].command[2]',
    ],
    ['BusyBox 1.28 finds short names', init(`image: busybox:1.28, ${lookUp}`)],
    [
      'a Job cannot sleep past its deadline',
      job('image: busybox, command: [sleep, "60"]', '', 'activeDeadlineSeconds: 30'),
      'deadline-too-short fails activeDeadlineSeconds',
    ],
  ]);

  test('a proxy beside the work keeps a Job from completing', () => {
    const proxy =
      '{name: proxy, image: "gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.14.1", args: [--port=5432, "demo:region:db"]';
    expect(hazardsIn([job(`image: busybox, command: [echo, migrated]}, ${proxy}`)])).toEqual([
      'container-never-ends fails containers[1].image',
    ]);
  });
});

describe('variables', () => {
  check([
    ['a value can use an earlier variable', own('env: [{name: A, value: a}, {name: B, value: $(A)}]')],
    [
      'a value cannot use a later one',
      own('env: [{name: B, value: $(A)}, {name: A, value: a}]'),
      'variable-not-expanded may-fail env[0].value',
    ],
    ['an undefined variable stays', own('args: [$(HOST)]'), 'variable-not-expanded may-fail args[0]'],
    ['envFrom may define it', own('args: [$(HOST)], envFrom: [{configMapRef: {name: all}}]')],
    [
      'PATH cannot be extended',
      own('env: [{name: PATH, value: "$PATH:/opt"}]'),
      'variable-not-expanded may-fail env[0].value',
    ],
    [
      'an exec probe does not get a variable from a field',
      own(`${POD_IP}, readinessProbe: {exec: {command: [ask, --host, $(POD_IP)]}}`),
      'variable-not-expanded may-fail readinessProbe.exec.command[2] fixed',
    ],
    [
      'an exec probe gets a plain value',
      own('env: [{name: A, value: a}], readinessProbe: {exec: {command: [ask, $(A)]}}'),
    ],
    [
      'a Service sets N8N_PORT',
      [deployment('image: n8nio/n8n'), service('n8n')],
      'service-variable-clash may-fail image fixed',
    ],
    ['a Service with another name does not', [deployment('image: n8nio/n8n'), service('flows')]],
    ['a password without a newline is right', [secret('data: {password: ZGVtbw==}'), READER]],
    ['a file may end with a newline', secret('data: {password: ZGVtbwo=}')],
    [
      'plain text in data decodes to noise',
      [secret('data: {password: password}'), READER],
      'secret-wrongly-encoded fails data.password',
    ],
    [
      'base64 in stringData is encoded twice',
      [secret('stringData: {password: ZGVtbw==}'), READER],
      'secret-wrongly-encoded may-fail data.password',
    ],
    [
      'a URL in base64 is encoded twice, even without padding',
      [secret('stringData: {password: bW9uZ29kYjovL21vbmdvOjI3MDE3}'), READER],
      'secret-wrongly-encoded may-fail data.password',
    ],
    [
      'a script with CR LF cannot run',
      configMap('run: "#!/bin/sh\\r\\nls\\r\\n"'),
      'stray-line-end fails data.run fixed',
    ],
    [
      'a block scalar keeps its newline',
      own('env: [{name: URL, value: "db\\n"}]'),
      'stray-line-end may-fail env[0].value fixed',
    ],
  ]);

  test('the warning about base64 in stringData allows that the program decodes it', () => {
    expect(sentencesIn([secret('stringData: {password: ZGVtbw==}'), READER])).toEqual([
      expect.stringMatching(/looks like base64.*Unless the program decodes it itself/),
    ]);
  });

  test.each([
    ['shop:latest', true],
    ['shop:v1', false],
  ])('for %s, the pull policy Always is called the default: %s', (image, isDefault) => {
    const sentences = sentencesIn([deployment(`image: "${image}", imagePullPolicy: Always`)]);
    expect(sentences.map((sentence) => sentence.includes('the default'))).toEqual([isDefault]);
  });

  test('the warning about a newline in a Secret does not show the value', () => {
    expect(sentencesIn([secret('data: {password: ZGVtbwo=}'), READER])).toEqual([
      'the value of password ends with a newline, and Deployment shop reads it as a variable. Encode the value with echo -n, or write it in stringData without a newline',
    ]);
  });
});

describe('probes', () => {
  const probe = (action: string, more = ''): string =>
    own(`ports: [{name: web, containerPort: 3000}], readinessProbe: {${action}}${more}`);
  check([
    ['a probe of the declared port is right', probe('httpGet: {port: web}')],
    [
      'a port name must exist',
      probe('httpGet: {port: http}'),
      'probe-misses-container fails readinessProbe.httpGet.port fixed',
    ],
    [
      'a probe beside the only port may fail',
      probe('tcpSocket: {port: 80}'),
      'probe-misses-container may-fail readinessProbe.tcpSocket.port fixed',
    ],
    ['a setting can open a second port', probe('tcpSocket: {port: 9000}', ', args: [--health=:9000]')],
    [
      'localhost is the node',
      probe('httpGet: {port: web, host: localhost}'),
      'probe-misses-container fails readinessProbe.httpGet.host fixed',
    ],
    [
      'redis does not speak HTTP',
      pod('image: redis, livenessProbe: {httpGet: {port: 6379}}'),
      'probe-wrong-protocol fails livenessProbe.httpGet fixed',
    ],
    [
      'a liveness probe must outlast the start',
      own('command: [sh, -c, "sleep 60; serve"], livenessProbe: {tcpSocket: {port: 80}}'),
      'probe-gives-up-early fails livenessProbe fixed',
    ],
  ]);
});

describe('users and privileges', () => {
  const nonRoot = 'securityContext: {runAsNonRoot: true}';
  const namespace = (level: string): string =>
    `{apiVersion: v1, kind: Namespace, metadata: {name: safe, labels: {pod-security.kubernetes.io/enforce: ${level}}}}`;
  const inSafe = deployment(OWN_IMAGE).replace('{name: shop}', '{name: shop, namespace: safe}');
  check([
    [
      'busybox starts as root',
      pod('image: busybox, command: [sleep, "9"]', nonRoot),
      'root-with-run-as-non-root fails securityContext.runAsNonRoot',
    ],
    ['an unknown image may have a user', pod(OWN_IMAGE, nonRoot)],
    [
      'user 0 is root',
      own('securityContext: {runAsUser: 0}', nonRoot),
      'root-with-run-as-non-root fails securityContext.runAsUser fixed',
    ],
    [
      'sysctl needs privileges',
      job('image: busybox, command: [sysctl, -w, vm.max_map_count=262144]'),
      'command-needs-privilege may-fail command[0]',
    ],
    ['a plain pod meets the level baseline', [namespace('baseline'), inSafe]],
    [
      'a plain pod does not meet restricted',
      [namespace('restricted'), inSafe],
      'pod-security-violated fails securityContext',
    ],
  ]);
});

describe('mounts', () => {
  const script = configMap('run.sh: "#!/bin/sh\\nls"');
  const runs = (command: string): string => job(`image: debian, command: [${command}], ${at('/task')}`, FILES);
  check([
    [
      'a script needs the permission to execute',
      [script, runs('/task/run.sh')],
      'script-not-executable fails command[0] fixed',
    ],
    ['a shell needs no such permission', [script, runs('sh, /task/run.sh')]],
    ['a ConfigMap hides the other files', [script, runs('sh, /task/start.sh')], 'mount-hides-files fails command[1]'],
    ['a ConfigMap is read-only', [script, runs('chmod, +x, /task/run.sh')], 'write-to-read-only may-fail command[0]'],
    [
      'settings hide the program',
      [configMap('app.json: "{}"'), own(at('/app'), FILES)],
      'mount-hides-files may-fail volumeMounts[0].mountPath',
    ],
    [
      'a file needs subPath',
      [script, own(at('/opt/run.sh'), FILES)],
      'folder-in-place-of-file may-fail volumeMounts[0].mountPath fixed',
    ],
    [
      'only root reads a file with the mode 0400',
      own(
        `securityContext: {runAsUser: 1000}, ${at('/keys')}`,
        'volumes: [{name: files, secret: {secretName: keys, defaultMode: 0400}}]',
      ),
      'volume-permission may-fail volumeMounts[0] fixed',
    ],
    [
      '/run/secrets holds the token',
      own(at('/run/secrets'), FILES),
      'mount-blocks-token fails volumeMounts[0].mountPath',
    ],
    ['without a token /run/secrets is free', own(at('/run/secrets'), `${FILES}, automountServiceAccountToken: false`)],
  ]);
});

test.each([
  ['keeps a longer name', 'env: [{name: A, value: a}, {name: B, value: "$A:$A_B:${A}"}]', ['$(A):$A_B:$(A)']],
  ['gives an assignment to a shell', 'command: [MODE=fast serve]', [['sh', '-c', 'MODE=fast serve']]],
  ['takes 1Gi of CPU as one core', 'resources: {requests: {cpu: 1Gi}}', ['1']],
  ['does not guess what 100k of memory means', 'resources: {limits: {memory: 100k}}', []],
])('a quick fix %s', (_, fields, values) => {
  expect(fixedValuesIn([own(fields)])).toEqual(values);
});
