// Tests dynamic resource allocation as a user meets it.
// In testdata/, `cluster VERSION` starts a cluster, `cluster saved` resumes it, and other lines go to a shell.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { expectCaseFile } from '../../../testing/fixtures/case-file.ts';

const folder = join(import.meta.dirname, 'testdata');
const samples = join(import.meta.dirname, '../../../../walkthroughs/samples/devices');
const files = Object.fromEntries(readdirSync(samples).map((name) => [name, readFileSync(join(samples, name), 'utf8')]));
const HELPERS = `
put() { printf 'apiVersion: %s\\nkind: %s\\nmetadata: {name: %s}\\nspec: {%s}' "\${4:-resource.k8s.io/v1}" "$1" "$2" "$3" | kubectl apply -f - >/dev/null; }
plain() { put Pod $1 "terminationGracePeriodSeconds: 1, containers: [{name: a, image: busybox, command: [sh, -c, 'env | grep GPU; sleep 9999'], resources: {$2}}], $3" v1; sleep 5; }
pod() { plain $1 'claims: [{name: gpu}]' "resourceClaims: [{name: gpu, $2}], $3"; }
claim() { put ResourceClaim $1 "devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com, $2}}], $3}"; }
ask() { claim "$@"; pod $1 "resourceClaimName: $1"; }
drop() { kubectl delete pod,resourceclaim --all >/dev/null; kubectl delete --raw /api/v1/namespaces/default/events >/dev/null; sleep 3; }
events() { kubectl get events --field-selector involvedObject.name=$1,reason=$2 -o jsonpath='{range .items[*]}{.message}{"\\n"}{end}' | sort -u; }
states() { kubectl get pods --no-headers 2>/dev/null | awk '{print $1, $3}'; kubectl get resourceclaims --no-headers 2>/dev/null | awk '{print "claim", $1, $2}'; }
`;

test.each(readdirSync(folder))('the commands of %s print their answers', async (name) => {
  let cluster: Cluster | undefined;
  let runner: ScriptRunner | undefined;
  await expectCaseFile(join(folder, name), (line) => {
    const kubernetes = /^cluster (.*)/.exec(line)?.[1];
    if (kubernetes !== undefined) {
      const resume = kubernetes === 'saved' ? cluster?.save() : undefined;
      cluster = bootedCluster({ workers: 2, ...(resume ? { resume } : { kubernetes }) });
      runner = new ScriptRunner(cluster, { files });
      return [];
    }
    const output = runner?.run(HELPERS + line).output;
    // Generated names change with each change of the simulation.
    return output ? [output.replace(/-[b-df-hj-np-tv-z2-9]{5}\b/g, '-*')] : [];
  });
});
