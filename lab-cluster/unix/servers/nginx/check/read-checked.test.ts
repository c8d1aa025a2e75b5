// Tests what one recorded nginx cannot show: other releases, other modules, and the files and scripts of the image.
import { expect, test } from 'vitest';
import { runCommand } from '../../../testing.ts';
import { servers } from '../../registry.ts';

const http = (text: string): string => `events {} http { ${text} }`;

function verdict(text: string, release: string, files = {}, options: readonly string[] = []): string {
  const { exitCode, system } = runCommand(['nginx', '-t', ...options], {
    tools: servers,
    files: { '/etc/nginx/nginx.conf': text, ...files },
    environment: release === '' ? {} : { NGINX_VERSION: release },
  });
  return exitCode === 0 ? (system.unsimulated.length > 0 ? 'assumed' : 'works') : 'broken';
}

test.each([
  [http('http2 on;'), '1.24.0', 'broken'],
  [http('http2 on;'), '1.25.1', 'works'],
  [http('ssl off;'), '1.24.0', 'assumed'],
  [http('http3 on; dav_methods PUT;'), '1.29.4', 'assumed'],
  [http('brotli on;'), '1.29.4', 'broken'],
  [`load_module a.so; ${http('brotli on; add_header a $brotli_ratio;')}`, '1.29.4', 'assumed'],
  [http('init_by_lua_block { a = { "}" } -- it\'s }\n }'), '', 'assumed'],
  [http('shop_mode on;'), '1.29.4', 'broken'],
  [http('shop_mode on;'), '', 'assumed'],
  [`load_module a.so; ${http('shop { any thing; }')}`, '1.29.4', 'assumed'],
  [`load_module a.so; ${http('proxy_read_timout 1;')}`, '1.29.4', 'broken'],
  ['events {} stream { server { listen 53 udp; proxy_pass a:53; } }', '1.29.4', 'assumed'],
  [http('server { location / { include fastcgi_params; fastcgi_pass 127.0.0.1:9000; } }'), '1.29.4', 'assumed'],
  [http('ssl_ciphers HIGH:!aNULL:!MD5;'), '1.29.4', 'works'],
  [http('ssl_ciphers HIHG;'), '1.29.4', 'assumed'],
  [http('open_file_cache max=10; set_real_ip_from 10.0.0.0/8;'), '1.29.4', 'works'],
  [http('open_file_cache on;'), '1.29.4', 'assumed'],
  [http('server { location ~ [z-a] {} }'), '1.29.4', 'assumed'],
  [http('server { location ~* [a-z] {} }'), '1.29.4', 'works'],
  ['user shop; events {}', '1.29.4', 'assumed'],
  ['user root; events {}', '1.29.4', 'works'],
])('%s in release "%s" gets the verdict %s', (text, release, expected) => {
  expect(verdict(text, release)).toBe(expected);
});

test('a mistake is assumed to be repaired only by a start script that names the configuration', () => {
  const text = http('client_max_body_size SIZE;');
  const scripts = ['echo a > /usr/share/nginx/html/env.js', 'sed -i s/SIZE/1m/ /etc/nginx/nginx.conf'];
  expect(scripts.map((script) => verdict(text, '', { '/docker-entrypoint.d/40-own.sh': script }))).toEqual([
    'broken',
    'assumed',
  ]);
});

test('daemon must not be in both the file and the command', () => {
  const text = 'daemon off; events {}';
  expect([verdict(text, ''), verdict(text, '', {}, ['-g', 'daemon off;'])]).toEqual(['works', 'broken']);
});

test('the path of a certificate can be relative to the configuration, and a file without PEM blocks is assumed', () => {
  const text = http('server { listen 443 ssl; ssl_certificate a; ssl_certificate_key a; }');
  const contents = ['-----BEGIN CERTIFICATE-----\n-----BEGIN PRIVATE KEY-----', ''];
  expect(contents.map((content) => verdict(text, '', { '/etc/nginx/a': content }))).toEqual(['works', 'assumed']);
});
