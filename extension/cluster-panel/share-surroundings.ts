// Keeps those fields of the cluster view's state up to date that only mirror another service.
import { host } from '#host';
import type { LabClient } from '../lab/lab-client.ts';
import type { ServiceAddresses } from '../lab/service-addresses.ts';
import { readSetting } from '../settings.ts';
import { vscode } from '../vscode.ts';
import type { AppliedFileIndex } from '../window/applied-file-index.ts';
import type { SharedState } from './shared-state.ts';

interface Services {
  readonly lab: LabClient;
  readonly addresses: ServiceAddresses;
  readonly appliedFiles: AppliedFileIndex;
}

export function shareSurroundings(state: SharedState, { lab, addresses, appliedFiles }: Services): vscode.Disposable {
  const shareAnalogy = () =>
    state.set({ analogy: readSetting(vscode.workspace.getConfiguration(), 'kubelab.analogy') });
  shareAnalogy();
  state.set({ hasPorts: host.hasPorts });
  return vscode.Disposable.from(
    vscode.workspace.onDidChangeConfiguration(
      (change) => change.affectsConfiguration('kubelab.analogy') && shareAnalogy(),
    ),
    addresses.onChange(() => state.set({ localPorts: addresses.ports })),
    appliedFiles.onChange(() => state.set({ sources: appliedFiles.list() })),
    // These two name spans, which another history numbers differently.
    lab.onOtherHistory(() => state.set({ known: undefined, repaired: undefined })),
  );
}
