// kubectl certificate approve and deny.
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import { defineCommand, kindNamed } from '../define-command.ts';
import type { Terminal } from '../terminal.ts';

export const certificateApproveCommand = defineCommand({
  names: ['certificate approve'],
  run: (terminal, { words }) =>
    words.forEach((name) => decide(terminal, name, 'Approved', 'KubectlApprove', 'approve')),
});

export const certificateDenyCommand = defineCommand({
  names: ['certificate deny'],
  run: (terminal, { words }) => words.forEach((name) => decide(terminal, name, 'Denied', 'KubectlDeny', 'deny')),
});

function decide(terminal: Terminal, name: string, type: string, reason: string, verb: string): void {
  const kind = kindNamed('certificatesigningrequests');
  const request = terminal.get(kind, name) as CertificateSigningRequest | undefined;
  const conditions = request?.status.conditions ?? [];
  // kubectl refuses to change a decision, and sends nothing if the same one was made before.
  if (
    request === undefined ||
    conditions.some((condition) => condition.type === 'Approved' || condition.type === 'Denied')
  )
    return;
  const now = new Date(terminal.cluster.dateMs).toISOString().replace(/\.\d+/, '');
  const message = `This CSR was ${verb === 'deny' ? 'denied' : 'approved'} by kubectl certificate ${verb}.`;
  const status = {
    ...request.status,
    conditions: [...conditions, { type, status: 'True', reason, message, lastUpdateTime: now }],
  };
  terminal.send({ method: 'PUT', path: terminal.pathOf(kind, name, 'approval'), body: { ...request, status } });
}
