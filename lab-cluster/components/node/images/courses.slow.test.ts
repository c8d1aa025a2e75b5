// Tests the images of courses in sessions at the simulated terminal. One cluster runs them all.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { bootWithAddons, createCluster, ScriptRunner } from '../../../index.ts';
import { testTranscripts } from '../../../testing/transcripts.ts';
import { courseImageFiles } from '../generated/course-images.ts';

const FOLDER = path.join(import.meta.dirname, 'testdata/courses');

/**
 * `start NAME IMAGE [FLAGS]` runs a pod, and `serve NAME IMAGE PORT [FLAGS]` also gives it a Service. `get` calls curl
 * in another pod, and `code` prints only the status. `state` prints whether a pod is ready, and how it has last ended.
 */
const SET_UP = `
kubectl delete pods,deployments,statefulsets,services,configmaps -l '!stays,!component' --now > /dev/null
kubectl get pod client > /dev/null 2>&1 || kubectl run client --image=kiamol/ch03-sleep -l stays=yes > /dev/null
kubectl wait --for=condition=Ready pod/client > /dev/null
start() { name=$1 image=$2; shift 2; kubectl run $name --image=$image "$@" > /dev/null; sleep 15; }
serve() { name=$1 image=$2 port=$3; shift 3; start $name $image --expose --port=$port "$@"; }
get() { kubectl exec client -- curl -sm 60 "$@"; }
code() { get -o /dev/null -w '%{http_code}\\n' "$@"; }
state() {
  kubectl get pod $1 -o json | jq -r '.status.containerStatuses[0] | (.state.terminated // .lastState.terminated) as $last |
    "ready: \\(.ready), last end: \\($last.reason // "none") \\($last.exitCode // "")" | rtrimstr(" ")'
}`;

const runner = new ScriptRunner(bootWithAddons(createCluster({ preset: 'managed' })), { hasStartTime: true });

testTranscripts(FOLDER, {
  shell: (script) => runner.run(script).output,
  setUp: SET_UP,
  mask: (output) => output.replaceAll(/\b10\.\d+\.\d+\.\d+\b/g, 'IP'),
});

test('each image file of a course has a transcript', () => {
  const words = readdirSync(FOLDER).flatMap((name) => readFileSync(path.join(FOLDER, name), 'utf8').split(/[\s:=,;]/));
  const images = Object.values(courseImageFiles).map(({ names }) => names[0] ?? '');
  expect(images.filter((image) => !words.includes(image))).toEqual([]);
});
