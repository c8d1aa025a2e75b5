// Tests the scripts of a recording, and the places of a lesson's problems.
import { expect, test } from 'vitest';
import { problemOffset } from './problem-place.ts';
import { Recording } from './recording.ts';

test('the learner gets the first version of a file, and the solution writes each later one', () => {
  const recording = new Recording();
  recording.beginTask('Create');
  recording.addManifests('apply', 'my web.yaml', 'replicas: 2\n');
  recording.beginTask('Nothing');
  recording.beginTask('Scale');
  recording.addLine("kubectl apply -f 'my web.yaml'", { 'my web.yaml': 'replicas: 3\nEOF\n' });
  expect(recording.files).toEqual({ 'my web.yaml': 'replicas: 2\n' });
  expect(recording.steps).toEqual([
    { title: 'Create', script: "kubectl apply -f 'my web.yaml'" },
    { title: 'Scale', script: "cat > 'my web.yaml' <<'EOF_'\nreplicas: 3\nEOF\nEOF_\nkubectl apply -f 'my web.yaml'" },
  ]);
});

test('a file that a command creates is not given to the learner, and a command that waits for a person becomes a comment', () => {
  const recording = new Recording();
  recording.beginTask('Generate');
  recording.addLine('kubectl run web --image=nginx --dry-run=client -o yaml > pod.yaml', { 'pod.yaml': 'kind: Pod' });
  recording.addLine('kubectl apply -f pod.yaml', { 'pod.yaml': 'kind: Pod' });
  recording.addLine('kubectl exec -it web -- sh', {});
  expect(recording.files).toEqual({});
  expect(recording.steps[0]?.script.split('\n').slice(1)).toEqual([
    'kubectl apply -f pod.yaml',
    '# Not repeated, because it is interactive: kubectl exec -it web -- sh',
  ]);
});

test('a problem is placed at its field, or at the nearest one around it', () => {
  const text = 'title: A\ntasks:\n  - title: B\n  - title: C\n    goals: 3\n';
  expect(text.slice(problemOffset(text, 'lesson.yaml: tasks[1].goals: must be a list'))).toBe('goals: 3\n');
  expect(problemOffset(text, 'tasks[1].solution: is required')).toBe(text.indexOf('title: C'));
  expect(problemOffset(text, 'images/a.yaml: image: is required')).toBe(0);
});

test('a file with CRLF is recorded with LF', () => {
  const recording = new Recording();
  recording.beginTask('Scale');
  for (const replicas of [1, 2])
    recording.addManifests('apply', 'web.yaml', `kind: Deployment\r\nreplicas: ${replicas}\r\n`);
  expect(recording.files).toEqual({ 'web.yaml': 'kind: Deployment\nreplicas: 1\n' });
  expect(recording.steps[0]?.script).toContain("<<'EOF'\nkind: Deployment\nreplicas: 2\nEOF");
});
