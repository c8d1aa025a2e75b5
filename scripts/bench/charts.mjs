// Measures the rendering of generated charts beside a real `helm template`. The variable HELM names that program, if it
// is not on the PATH.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mustRun } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { findProgram } from '../lib/programs.mjs';
import { measureJson } from './lab.mjs';
import { median } from './median.mjs';

const RENDER = path.join(root, 'scripts/bench/render-chart.mjs');
const OBJECTS_OF_SERVICE = 3;

const HELPERS = `{{- define "name" }}{{ printf "%s-%s" .root.Release.Name .name | trunc 63 | trimSuffix "-" }}{{ end }}
{{- define "labels" -}}
app: {{ include "name" . }}
version: {{ .root.Chart.Version | quote }}
{{- range $key, $value := .root.Values.labels }}
{{ $key }}: {{ tpl $value $.root | quote }}
{{- end }}
{{- end }}`;

const VALUES = `NAME:
  replicas: 2
  image: {name: nginx, tag: ""}
  ports: [{name: http, port: 80}, {name: metrics, port: 9090}]
  resources: {limits: {cpu: 500m, memory: 256Mi}, requests: {cpu: 100m}}
  settings: {MODE: fast, LEVEL: info}
`;

const SERVICE = `{{- $own := .Values.NAME }}{{ $context := dict "root" . "name" "NAME" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "name" $context }}
  labels: {{- include "labels" $context | nindent 4 }}
spec:
  replicas: {{ $own.replicas }}
  selector:
    matchLabels: {app: {{ include "name" $context }}}
  template:
    metadata:
      labels: {{- include "labels" $context | nindent 8 }}
      annotations: {checksum: {{ toJson $own.settings | sha256sum | quote }}}
    spec:
      containers:
        - name: main
          image: "{{ $own.image.name }}:{{ $own.image.tag | default .Chart.Version }}"
          {{- with $own.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "name" $context }}
spec:
  selector: {app: {{ include "name" $context }}}
  ports:
    {{- range $own.ports }}
    - {name: {{ .name }}, port: {{ .port | int }}}
    {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "name" $context }}
data: {{- toYaml $own.settings | nindent 2 }}
`;

const time = (ms) => `${ms.toFixed(ms < 10 ? 1 : 0)} ms`;

export async function measureCharts({ quick, say }) {
  const helm = process.env.HELM ?? findProgram('helm');
  const home = mkdtempSync(path.join(tmpdir(), 'kubelab-bench-'));
  try {
    const rows = [];
    for (const services of [1, 100]) {
      say(`a chart with ${services * OBJECTS_OF_SERVICE} objects …`);
      rows.push(
        ...(await besideHelm(chartOf(home, services), services * OBJECTS_OF_SERVICE, {
          helm,
          home,
          rounds: quick ? 3 : 9,
        })),
      );
    }
    const [small, large] = [
      await measureJson([RENDER, chartOf(home, 100), 'cpu']),
      await measureJson([RENDER, chartOf(home, 1000), 'cpu']),
    ];
    const growth = (what, key) => ({
      what: `${what} of a chart with 3,000 objects, CPU`,
      measured: time(large[key]),
      against: `300: ${time(small[key])}`,
      ratio: `${(large[key] / small[key]).toFixed(1)}×`,
      aim: '≤ 12×',
      met: large[key] / small[key] <= 12,
    });
    return [
      ...rows,
      growth('first rendering', 'firstMs'),
      growth('later rendering', 'againMs'),
      growth('rendering with an origin', 'originMs'),
    ];
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

function chartOf(home, services) {
  const folder = path.join(home, `shop-${services}`);
  const names = Array.from({ length: services }, (_, index) => `service${index}`);
  mkdirSync(path.join(folder, 'templates'), { recursive: true });
  const write = (name, text) => writeFileSync(path.join(folder, name), text);
  write('Chart.yaml', 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  write(
    'values.yaml',
    `labels: {team: shop, release: "{{ .Release.Name }}"}\n${names.map((name) => VALUES.replace('NAME', name)).join('')}`,
  );
  write('templates/_helpers.tpl', HELPERS);
  for (const name of names) write(`templates/${name}.yaml`, SERVICE.replaceAll('NAME', name));
  return folder;
}

/** The two programs take turns, so that other work on the computer slows both. */
async function besideHelm(folder, objects, { helm, home, rounds }) {
  const samples = { real: [], whole: [], firstMs: [], againMs: [] };
  const env = { PATH: process.env.PATH, HOME: home, KUBECONFIG: path.join(home, 'none') };
  const elapsed = async (program, args) => {
    const began = performance.now();
    const { output } = await mustRun(program, args, { env });
    const found = output.match(/^# Source: /gm)?.length;
    if (found !== objects) throw new Error(`${program} printed ${found} of ${objects} objects`);
    return performance.now() - began;
  };
  for (let round = 0; round < rounds; round++) {
    if (helm !== undefined) samples.real.push(await elapsed(helm, ['template', 'demo', folder]));
    samples.whole.push(await elapsed(process.execPath, [RENDER, folder]));
    const { firstMs, againMs } = await measureJson([RENDER, folder, 'elapsed']);
    samples.firstMs.push(firstMs);
    samples.againMs.push(againMs);
  }
  const real = median(samples.real);
  const row = (what, ms) => ({
    what: `chart with ${objects} objects: ${what}`,
    measured: time(ms),
    ...(real === undefined
      ? { against: 'skipped: no helm found' }
      : { against: `helm template: ${time(real)}`, ratio: `${(ms / real).toFixed(2)}×`, aim: '≤ 1×', met: ms <= real }),
  });
  return [
    row('a whole process of Node', median(samples.whole)),
    row('first rendering, with the loading of our code', median(samples.firstMs)),
    row('later rendering', median(samples.againMs)),
  ];
}
