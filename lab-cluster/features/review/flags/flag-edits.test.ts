// Tests which flags differ between a learner's command and the solution.
import { expect, test } from 'vitest';
import { correctedLine, flagEdits } from './flag-edits.ts';

test.each([
  [
    'k rollout undo deploy a --namespace=x',
    'kubectl -n x rollout undo deployment/a --to-revision=2',
    'k rollout undo deploy a --namespace=x --to-revision=2',
  ],
  ['kubectl drain --force n1', 'kubectl drain n1 --ignore-daemonsets', 'kubectl drain n1 --ignore-daemonsets'],
  [
    'kubectl run a --image b -- ls -l',
    'kubectl run a --image=c --command -- ls',
    'kubectl run a --image=c --command -- ls -l',
  ],
  ['cd; helm install a b --set "x=1 2" > f', 'helm install a b \\\n --set x=3', 'cd; helm install a b --set x=3 > f'],
  ['kubectl logs a | sort > f', 'kubectl logs a -p | sort -r > f', 'kubectl logs a -p | sort -r > f'],
  ['a=$(kubeadm token create)', 'b=$(kubeadm token create --ttl 0)', 'a=$(kubeadm token create --ttl 0)'],
])('corrects %s', (line, solution, corrected) => {
  expect(correctedLine(line, 0, flagEdits([{ line, exitCode: 0 }], solution))).toBe(corrected);
});

test.each([
  ['kubectl get pods', 'kubectl get pods -A > f'],
  ['kubectl create ns a --dry-run=client -oyaml > f', 'kubectl create ns a'],
  ['kubectl delete pod a', 'kubectl label pod a --all'],
  ['tar x', 'cat <<EOF\ntar x -v\nEOF'],
])('leaves %s alone', (line, solution) => {
  expect(flagEdits([{ line, exitCode: 0 }], solution)).toEqual([]);
});
