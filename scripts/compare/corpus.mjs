// npm run tool -- corpus FOLDER [--kubeconfig FILE]: checks every YAML file of the folder as the editor does. With the
// kubeconfig of a test cluster, it also compares the errors with the results of dry runs there.
// npm run tool -- corpus FOLDER --beside-yaml OPENAPI_FILE: compares completion and errors with those of
// yaml-language-server.
import { compareWithLanguageServer } from '../bench/beside-yaml.mjs';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const [folder, flag, openApiFile] = process.argv.slice(2);
if (flag === '--beside-yaml' && openApiFile !== undefined) {
  await compareWithLanguageServer(folder, openApiFile);
} else {
  const program = await bundleForNode('lab-cluster/testing/oracle/corpus.node.ts');
  process.exit((await run(process.execPath, [program, ...process.argv.slice(2)], { show: true })).code);
}
