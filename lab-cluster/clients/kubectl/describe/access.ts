// Describes service accounts, roles, their bindings and certificate requests.
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { humanDuration } from '../../../api/shared/time/age.ts';
import { parseRequest } from '../../../base/x509/certificate-request.ts';
import { type Describer, type Lines, readList } from './describer.ts';
import type { Fields } from './fields.ts';
import { column, created, head, labelsAndAnnotations, optional, pairs, section, table } from './lines.ts';
import { ruleRows } from './policy-rules.ts';

export const accessDescribers: readonly Describer[] = [
  {
    kind: 'ServiceAccount',
    *lines(account, _, release) {
      const pullSecrets = account.list('imagePullSecrets').map((one) => one.text('name'));
      if (release.has('DescribeAccountWithoutSecrets'))
        return [...head(account), ...column('Image pull secrets', pullSecrets)];
      const secrets = yield* readList('secrets', account.namespace);
      const listed = (path: string): Lines =>
        account
          .list(path)
          .map(
            (one) =>
              `${one.text('name')}${secrets.some(({ name }) => name === one.text('name')) ? '' : ' (not found)'}`,
          );
      const tokens = secrets.filter(
        (one) =>
          one.entry('metadata.annotations', 'kubernetes.io/service-account.uid') === account.text('metadata.uid'),
      );
      return [
        ...head(account),
        ...column('Image pull secrets', listed('imagePullSecrets')),
        ...column('Mountable secrets', listed('secrets')),
        ...column(
          'Tokens',
          tokens.map(({ name }) => name),
        ),
      ];
    },
  },
  ...['Role', 'ClusterRole'].flatMap((kind): Describer[] => [
    { kind, omitsEvents: true, lines: roleLines },
    { kind: `${kind}Binding`, omitsEvents: true, lines: bindingLines },
  ]),
  {
    kind: 'CertificateSigningRequest',
    lines(request) {
      const parsed = parseRequest(latinOfBase64(request.text('spec.request')));
      const subject = parsed.ok ? parsed.value : { commonName: '', organizations: [] };
      const types = request.list('status.conditions').map((condition) => condition.text('type'));
      const decision = ['Denied', 'Approved'].find((type) => types.includes(type)) ?? 'Pending';
      const seconds = request.number('spec.expirationSeconds');
      return [
        `Name:\t${request.name}`,
        `Labels:\t${pairs(request, 'metadata.labels').join(',') || '<none>'}`,
        `Annotations:\t${pairs(request, 'metadata.annotations').join(',') || '<none>'}`,
        created(request),
        `Requesting User:\t${request.text('spec.username')}`,
        ...optional('Signer', request.text('spec.signerName')),
        ...optional('Requested Duration', seconds === 0 ? '' : humanDuration(seconds * 1e6)),
        `Status:\t${decision}${types.includes('Failed') ? ',Failed' : ''}${request.has('status.certificate') ? ',Issued' : ''}`,
        'Subject:',
        `\tCommon Name:\t${subject.commonName}`,
        '\tSerial Number:\t',
        ...subject.organizations.map((name, at) => `\t${at === 0 ? 'Organization:' : ''}\t${name}`),
      ];
    },
  },
];

function roleLines(role: Fields): Lines {
  const header = 'Resources\tNon-Resource URLs\tResource Names\tVerbs';
  return [
    `Name:\t${role.name}`,
    ...labelsAndAnnotations(role),
    ...section('PolicyRule', table(header, ruleRows(role.list('rules')))),
  ];
}

function bindingLines(binding: Fields): Lines {
  const subjects = binding
    .list('subjects')
    .map((subject) => `${subject.text('kind')}\t${subject.text('name')}\t${subject.text('namespace')}`);
  return [
    `Name:\t${binding.name}`,
    ...labelsAndAnnotations(binding),
    ...section('Role', [`Kind:\t${binding.text('roleRef.kind')}`, `Name:\t${binding.text('roleRef.name')}`]),
    ...section('Subjects', table('Kind\tName\tNamespace', subjects)),
  ];
}
