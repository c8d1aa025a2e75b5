// The certificates at the HTTPS port of the API server: its own, and that of a client such as `curl --cert`.
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { latinOfBase64 } from '../../base/text/base64.ts';
import { keyPairProblem } from '../../base/x509/key-pair.ts';
import { headerOf } from '../../unix/http/message.ts';
import type { HttpRequest } from '../../unix/http/server.ts';
import { type Certificate, readCertificate } from '../../unix/sockets/certificate.ts';
import { CLIENT_PAIR_HEADER } from '../../unix/sockets/tls.ts';
import { ownServer, verifiedUser } from '../client/credentials/handshake.ts';

export function* certificateOf({ machine }: Sim): Task<Certificate | undefined> {
  const server = ownServer(machine);
  if (server === undefined) return undefined;
  const pem = server.certificate();
  const certificate = readCertificate(pem);
  return certificate && { ...certificate, mutual: { pem, authority: server.authority(), standIns: server.standIns } };
}

export function clientOf(
  { machine, clock }: Sim,
  { headers }: HttpRequest,
): Pick<ApiRequest, 'user' | 'hasUnknownCertificate'> {
  const pair = latinOfBase64(headerOf(headers, CLIENT_PAIR_HEADER));
  if (pair === '') return {};
  const user = verifiedUser(
    pair,
    ownServer(machine)?.clientAuthorities() ?? '',
    clock.calendar.dateUs(clock.nowUs) / 1000,
  );
  return user.ok && keyPairProblem(pair, pair) === undefined ? { user: user.value } : { hasUnknownCertificate: true };
}
