// Tests the TLS handshake of nginx with curl and `openssl s_client`.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';
import { createTestNetwork } from '../../testing-network.ts';
import { servers } from '../registry.ts';

const server = (more: string): string =>
  `server { listen 443 ssl; ssl_certificate /c; ssl_certificate_key /k; ${more}; return 200 ok; }`;

function run(configuration: string, script: string, release = '1.27.0'): string {
  const start = `openssl req -x509 -newkey rsa:512 -nodes -subj /CN=localhost -keyout /k -out /c 2>/dev/null
    exec 2>&1; NGINX_VERSION=${release} nginx >/dev/null & sleep 0.1`;
  const files = { '/etc/nginx/conf.d/default.conf': configuration };
  return runCommand(['sh', '-c', `${start}; ${script}`], { tools: servers, files, network: createTestNetwork({}) })
    .stdout;
}

test.each([
  ['TLSv1.3', '--tlsv1.2', 'SSL connection using TLSv1.3'],
  ['TLSv1.3', '--tls-max 1.2', '(35) TLS connect error: error:0A00042E:SSL routines::tlsv1 alert protocol version'],
  ['TLSv1.2', '', 'SSL connection using TLSv1.2'],
  ['TLSv1.2', '--tlsv1.3', 'alert protocol version'],
  ['TLSv1.2 TLSv1.3', '--tls-max 1.2', 'SSL connection using TLSv1.2'],
  ['TLSv1.2', '--tlsv1.3 --tls-max 1.2', '(35) CURL_SSLVERSION_MAX incompatible'],
  ['TLSv1.2', '--tls-max 2', 'is badly used here'],
  ['TLS1.3', '', '[emerg] invalid value "TLS1.3"'],
])('with ssl_protocols %s, curl %s shows "%s"', (protocols, flags, expected) => {
  expect(run(server(`ssl_protocols ${protocols}`), `curl -v --cacert /c ${flags} https://localhost`)).toContain(
    expected,
  );
});

test.each([
  ['1.27.0', 'ok0\n'],
  ['1.29.3', '35\n'],
])('only a recent nginx reads the versions of a second server: %s', (release, expected) => {
  const both = server('server_name other') + server('server_name localhost; ssl_protocols TLSv1.3');
  expect(run(both, 'curl -s --cacert /c --tls-max 1.2 https://localhost; echo $?', release)).toBe(expected);
});

test.each([
  ['-tls1_2; echo $?', /Cipher is \(NONE\).*alert protocol version\n1\n$/s],
  ['-tls1_3; echo $?', /New, TLSv1.3.*return code: 18 \(self-signed certificate\)\n---\nDONE\n0\n$/s],
  ['-brief -CAfile /c', /Protocol version: TLSv1.3.*Verification: OK/s],
  ['-verify_return_error; echo $?', /verify failed\n1\n$/],
  ['2>/dev/null | openssl x509 -noout -subject', /^subject=CN = localhost\n$/],
])('openssl s_client %s shows the handshake', (rest, expected) => {
  expect(run(server('ssl_protocols TLSv1.3'), `openssl s_client </dev/null -connect localhost:443 ${rest}`)).toMatch(
    expected,
  );
});
