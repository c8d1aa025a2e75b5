// Says why a request from this computer to a Service failed, unless the cluster view shows its path.
import { vscode } from '../vscode.ts';
import type { LabClient } from '../lab/lab-client.ts';

const shownMs = 8000;

export function createPacketNotice(lab: LabClient, view: { readonly isVisible: boolean }): vscode.Disposable {
  return vscode.Disposable.from(
    lab.onPacket(({ outcome, verdict, sent }) => {
      // Requests from a shell have no order. Their programs print the error.
      if (outcome !== 'answered' && sent !== undefined && !view.isVisible)
        vscode.window.setStatusBarMessage(`$(warning) ${verdict}`, shownMs);
    }),
  );
}
