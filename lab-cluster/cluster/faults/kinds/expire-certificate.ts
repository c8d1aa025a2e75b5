// Lets the certificate of the API server, or of one of its clients, expire.
import { recordChange } from '../../../base/sim/last-changes.ts';
import { expiredByFault } from '../../../components/kubeadm/pki/expired-by-fault.ts';
import {
  connectsAfter,
  failedHandshake,
  hinder,
  observeRejections,
  rejectedClient,
  WITH_CERTIFICATE,
  x509Error,
} from '../certificates.ts';
import { defineFault, type Prediction, type World } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { lockOut } from '../forecast/reach.ts';
import { instancesOf, namesOf, processNamed, programOf } from '../targets.ts';

/** The target for the certificate in the user's kubeconfig. */
const ADMIN = 'admin';

export const expireCertificate = defineFault({
  name: 'expire-certificate',
  title: 'Let a certificate expire',
  summary: 'Expires the certificate of a control-plane component, a kubelet or the administrator.',
  target: 'process',
  targets: (world) =>
    namesOf(['kube-apiserver', ...WITH_CERTIFICATE].flatMap((program) => instancesOf(world, program))).map((name) =>
      name === 'kubectl' ? ADMIN : name,
    ),
  plan(world, name) {
    const { kernel } = world;
    const process = name === ADMIN ? 'kubectl' : name;
    const isServer = programOf(name) === 'kube-apiserver';
    const owner = name === ADMIN ? 'the administrator' : name;
    return {
      title: `the certificate of ${owner} has expired`,
      badge: 'expired',
      repair: `Renew the certificate of ${owner}`,
      action: ['expire the certificate of', name],
      reverse: ['renew the certificate of', name],
      processes: [process],
      forecast: () => (isServer ? serverForecast(world, name) : clientForecast(world, process, owner)),
      begin(ctx) {
        recordChange(kernel, 'expired certificate', process, ctx.span);
        const sinceUs = kernel.nowUs;
        const validity = { fromUs: Number.NEGATIVE_INFINITY, untilUs: kernel.calendar.dateUs(sinceUs) - 1_000_000 };
        const letIn = isServer ? undefined : lockOut(world, process);
        const file = fileOf(world, name, process);
        const expired = expiredByFault(kernel.surroundings);
        expired.set(file, validity.untilUs / 1000);
        const renew = hinder(world, ({ from, request, server, user, hasCertificate }) => {
          // `kubeadm certs renew` has replaced the certificate. Simplified: a client then uses the new one without a
          // restart.
          if (!expired.has(file)) return undefined;
          if (isServer) {
            const isKubectl = String(request.headers?.['user-agent']).startsWith('kubectl/');
            if (server.name !== name || !connectsAfter(world, isKubectl ? 'kubectl' : from, name, sinceUs))
              return undefined;
            return failedHandshake(x509Error(world, processNamed(world, from)?.machine ?? server.machine, validity));
          }
          // Controllers get their tokens with the certificate of their manager. Simplified: these tokens end with it.
          const isIts = from === process && (name !== ADMIN || (hasCertificate && user.name === 'kubernetes-admin'));
          return isIts ? rejectedClient(x509Error(world, server.machine, validity)) : undefined;
        });
        return () => {
          recordChange(kernel, 'expired certificate', process, undefined);
          renew();
          expired.delete(file);
          letIn?.();
        };
      },
      observe: (window) => observeRejections(world, window),
    };
  },
});

/** As `kubeadm certs` names it. The administrator's is that of the user's computer, which kubeadm does not manage. */
function fileOf(world: World, name: string, process: string): string {
  const program = programOf(name).replace('kube-', '');
  return `${processNamed(world, process)?.machine.name}/${program === 'apiserver' ? program : `${program}.conf`}`;
}

function serverForecast(world: World, name: string): readonly Prediction[] {
  const share = instancesOf(world, 'kube-apiserver').length > 1 ? ` when the load balancer picks ${name}` : '';
  return [
    {
      text: `kubectl and programs in pods fail with "x509: certificate has expired or is not yet valid"${share}.`,
      concerns: ['all'],
    },
    {
      text: `Components check the certificate only when they connect. They keep working until they or ${name} restart.`,
    },
  ];
}

function clientForecast(world: World, process: string, owner: string): readonly Prediction[] {
  const text = `The API server answers ${owner} with 401 Unauthorized. Only its trace names the reason, "x509: certificate has expired".`;
  return [
    { text, ...(process === 'kubectl' ? {} : { sign: 'certificateRejected' }) },
    ...consequences(world, { locksOut: [process] }),
  ];
}
