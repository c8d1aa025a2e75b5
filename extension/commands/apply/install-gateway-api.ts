// Installs a controller for the Gateway API, and the CRDs unless the cluster has them.
import { decodeText } from '../../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../../vscode.ts';
import { applyText } from './apply-run.ts';
import { defineCommand } from '../command.ts';

export const installGatewayApi = defineCommand({
  id: 'kubelab.installGatewayApi',
  title: 'Install the Gateway API',
  palette: false,
  picker: { name: 'network', hint: 'its CRDs and a controller' },
  async run(app) {
    if (!(await app.ensureCluster())) return;
    const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/gateways.gateway.networking.k8s.io';
    // The short CRDs must not replace the complete ones.
    const hasCrds = (await app.api.request({ method: 'GET', path })).code === 200;
    const folder = vscode.Uri.joinPath(app.extension.extensionUri, 'walkthroughs', 'samples', 'gateway-api');
    const files = hasCrds ? ['controller.yaml'] : ['crds.yaml', 'controller.yaml'];
    const contents = await Promise.all(
      files.map(async (file) => await vscode.workspace.fs.readFile(vscode.Uri.joinPath(folder, file))),
    );
    await applyText(app, {
      text: contents.map((bytes) => decodeText(bytes, 'gateway-api')).join('---\n'),
      source: 'gateway-api',
    });
  },
});
