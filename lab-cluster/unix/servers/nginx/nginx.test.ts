// Tests nginx with the files and configuration of a container, as its clients see it.
import { describe, expect, test } from 'vitest';
import { type RunOptions, runCommand } from '../../testing.ts';
import { servers } from '../registry.ts';

function sh(script: string, options: RunOptions = {}): ReturnType<typeof runCommand> {
  return runCommand(['sh', '-c', script], { tools: servers, ...options });
}

test('serves the page of its image, and logs the request', () => {
  const { stdout, exitCode } = sh('nginx > /tmp/log & sleep 0.1; wget -qO- http://localhost; cat /tmp/log');
  expect(stdout).toContain('<title>Welcome to nginx!</title>');
  expect(stdout).toMatch(
    /127\.0\.0\.1 - - \[01\/Jan\/2026:00:00:00 \+0000\] "GET \/ HTTP\/1\.1" 200 \d+ "-" "Wget" "-"\n$/,
  );
  expect(exitCode).toBe(0);
});

const page = (name: string): string => `<h1>${name}</h1>\n`;

function serve(configuration: string, requests: string, files: Readonly<Record<string, string>> = {}): string {
  const all = { '/etc/nginx/conf.d/default.conf': configuration, ...files };
  return sh(`nginx > /dev/null 2>&1 & sleep 0.1; ${requests}`, { files: all }).stdout;
}

const get = (path: string, options = ''): string => `wget ${options} -qO- http://localhost${path} 2>&1; `;

test('names errors in the words of nginx', () => {
  const answer = serve('server { listen 80; location / { return 503; } }', 'curl -si http://localhost');
  expect(answer).toMatch(/^HTTP\/1.1 503 Service Temporarily Unavailable\r\n/);
  expect(answer).toContain('<title>503 Service Temporarily Unavailable</title>');
});

test('closes the connection for the code 444', () => {
  expect(serve('server { return 444; }', 'curl -sS localhost 2>&1')).toBe('curl: (52) Empty reply from server\n');
});

test('as the first process, fills its templates with the variables of the environment only', () => {
  const files = { '/etc/nginx/templates/default.conf.template': 'server { listen $PORT; return 200 "$WORD $uri"; }' };
  const script = '(sleep 1; curl -s localhost:81/a >&2; kill 1) & exec nginx';
  const { stdout, stderr } = sh(script, { files, environment: { PORT: '81', WORD: 'hi' }, isInit: true });
  expect(stdout).toContain(
    'Running envsubst on /etc/nginx/templates/default.conf.template to /etc/nginx/conf.d/default.conf\n',
  );
  expect(stderr).toBe('hi /a');
});

describe('the configuration', () => {
  test('chooses locations: exact, longest prefix, regular expression', () => {
    const configuration = `server {
      listen 80;
      location = / { return 200 exact; }
      location /docs { return 200 "prefix $uri"; }
      location ~ \\.php$ { return 200 expression; }
      location ^~ /static/ { return 200 "before expressions"; }
      location / { return 200 other; }
    }`;
    const paths = ['/', '/docs/a', '/docs/a.php', '/static/a.php', '/nothing'];
    expect(serve(configuration, paths.map((path) => `${get(path)} echo;`).join(''))).toBe(
      'exact\nprefix /docs/a\nexpression\nbefore expressions\nother\n',
    );
  });

  test('fills variables with the groups of a location', () => {
    const configuration = 'server { listen 80; location ~ ^/item/(\\d+)/(?<part>\\w+)$ { return 200 "$1 $part"; } }';
    expect(serve(configuration, get('/item/42/price'))).toBe('42 price');
  });

  test('serves files with root, alias, index and try_files', () => {
    const configuration = `server {
      listen 80;
      root /site;
      location /pictures/ { alias /data/images/; }
      location /app { try_files $uri $uri/ /app/index.html; }
    }`;
    const files = {
      '/site/index.html': page('home'),
      '/data/images/a.txt': 'image',
      '/site/app/index.html': page('app'),
      '/site/app/x.js': 'x()',
    };
    const requests = ['/', '/pictures/a.txt', '/app/x.js', '/app/deep/link'].map((path) => get(path)).join('');
    expect(serve(configuration, requests, files)).toBe(`${page('home')}imagex()${page('app')}`);
  });

  test('passes requests on to another server, with the rest of the path', () => {
    const configuration = `
      server { listen 80; location /api/ { proxy_pass http://localhost:8080/v1/; proxy_set_header X-From $host; } }
      server { listen 8080; location / { return 200 "$uri for $http_x_from"; } }`;
    expect(serve(configuration, get('/api/items'))).toBe('/v1/items for localhost');
  });

  test('sends requests without a file to a named location, which gets the whole path', () => {
    const configuration = `
      server { listen 80; location / { root /usr/share/nginx/html; try_files $uri @app; } location @app { proxy_pass http://localhost:8080; } }
      server { listen 8080; location / { return 200 "app $uri "; } }`;
    expect(serve(configuration, `${get('/')} ${get('/users/1')} ${get('/50x.html')}`)).toMatch(
      /^app \/ app \/users\/1 <!DOCTYPE html>/,
    );
  });

  test('answers 502 when the other server refuses the connection', () => {
    const configuration = 'server { listen 80; location / { proxy_pass http://127.0.0.1:9000; } }';
    expect(serve(configuration, get('/'))).toBe('wget: server returned error: HTTP/1.1 502 Bad Gateway\n');
  });

  test('runs set, if, map and rewrite in their order', () => {
    const configuration = `
      map $http_x_level $level { default low; ~^[5-9] high; 1 one; }
      server {
        listen 80;
        if ($request_method = PUT) { return 405; }
        location / { set $kind plain; if ($arg_kind) { set $kind $arg_kind; } return 200 "$kind $level"; }
        location /old { rewrite ^/old/(.*)$ /new/$1 last; }
        location /new { return 200 "new $uri"; }
        location /away { rewrite ^ https://example.com$uri permanent; }
      }`;
    const requests = `curl -s "localhost/?kind=x"; echo; curl -s -H "X-Level: 7" localhost; echo; curl -s localhost/old/a; echo
      curl -s -o /dev/null -w "%{http_code} " -X PUT localhost; curl -s -o /dev/null -w "%{http_code} %{redirect_url}" localhost/away`;
    expect(serve(configuration, requests)).toBe('x low\nplain high\nnew /new/a\n405 301 https://example.com/away');
  });

  test('limits the requests of a client, and tries the next server of an upstream', () => {
    const configuration = `
      limit_req_zone $binary_remote_addr zone=one:10m rate=1r/s;
      upstream api { server 127.0.0.1:9000; server 127.0.0.1:8080; }
      server { listen 80; location / { proxy_pass http://api; } location /few { root /usr/share/nginx/html; limit_req zone=one burst=1 nodelay; try_files /index.html =404; } }
      server { listen 8080; return 200 "api "; }`;
    const status = 'curl -s -o /dev/null -w "%{http_code} " localhost/few;';
    expect(
      serve(configuration, `curl -s localhost; curl -s localhost; ${status} ${status} ${status} sleep 2; ${status}`),
    ).toBe('api api 200 200 503 200 ');
  });

  test('writes each request to the log that its location names, in the format of the configuration', () => {
    const configuration = `
      log_format short '$status $request_method $uri '
                       '"$http_referer"';
      server {
        listen 80;
        access_log /tmp/access short;
        location / { return 200 a; }
        location /health { access_log off; return 200 b; }
      }`;
    expect(serve(configuration, `${get('/health')} ${get('/x')} cat /tmp/access`)).toBe('ba200 GET /x "-"\n');
  });

  test('answers an error with the text that the location of its page returns', () => {
    const configuration = `server {
      listen 80;
      error_page 404 /missing; location = /missing { return 200 "none of $hostname"; }
      error_page 403 /login; location = /login { return 302 /sign-in; }
      location /secret { deny all; }
    }`;
    const requests =
      'curl -s -w " %{http_code}" localhost/x; echo; curl -s -o /dev/null -w "%{http_code}" localhost/secret';
    expect(serve(configuration, requests)).toMatch(/^none of \S+ 404\n302$/);
  });

  test('redirects to its own port, unless port_in_redirect or absolute_redirect is off', () => {
    const configuration = `
      server { listen 8080; return 301 /new; }
      server { listen 8081; port_in_redirect off; return 301 /new; }
      server { listen 8082; absolute_redirect off; return 301 /new; }`;
    const requests = 'for p in 8080 8081 8082; do curl -sI -H "Host: shop" localhost:$p | grep Location; done';
    expect(serve(configuration, requests).replaceAll('\r', '')).toBe(
      'Location: http://shop:8080/new\nLocation: http://shop/new\nLocation: /new\n',
    );
  });

  test('chooses a server by its name, else the default one', () => {
    const configuration = `
      server { listen 80 default_server; return 404; }
      server { listen 80; server_name shop.example *.shop.example; return 200 shop; }`;
    const requests = get('/', '--header "Host: shop.example"') + get('/', '--header "Host: a.shop.example"') + get('/');
    expect(serve(configuration, requests)).toBe('shopshopwget: server returned error: HTTP/1.1 404 Not Found\n');
  });
});

test.each([
  ['server { listen 80; rot /site; }', 'unknown directive "rot" in /etc/nginx/conf.d/default.conf:1'],
  ['server {\n  listen 80\n}', 'unexpected "}" in /etc/nginx/conf.d/default.conf:3'],
  ['server { listen 80;', 'unexpected end of file, expecting "}" in /etc/nginx/conf.d/default.conf:1'],
  ['listen 80;', '"listen" directive is not allowed here in /etc/nginx/conf.d/default.conf:1'],
  [
    'server { location / { proxy_pass http://api:80; } }',
    'host not found in upstream "api" in /etc/nginx/conf.d/default.conf:1',
  ],
])('does not start with a wrong configuration: %s', (configuration, error) => {
  const { stderr, exitCode } = sh('nginx', { files: { '/etc/nginx/conf.d/default.conf': configuration } });
  expect(stderr).toBe(`2026/01/01 00:00:00 [emerg] 2#2: ${error}\nnginx: [emerg] ${error}\n`);
  expect(exitCode).toBe(1);
});

test('answers 404 for a missing file, 301 for a folder without slash, and 403 for a folder without index', () => {
  const script = `nginx > /dev/null & sleep 0.1
    wget -qO- http://localhost/nope
    wget -S -qO- http://localhost/docs 2>&1 | grep -i location
    wget -qO- http://localhost/docs/`;
  const { stdout, stderr } = sh(script, { files: { '/usr/share/nginx/html/docs/a.txt': 'a' } });
  expect(stdout).toBe('  Location: http://localhost/docs/\n');
  expect(stderr).toBe(
    'wget: server returned error: HTTP/1.1 404 Not Found\nwget: server returned error: HTTP/1.1 403 Forbidden\n',
  );
});

test('ends on SIGTERM', () => {
  expect(sh('nginx & sleep 0.1; kill $!; wait $!; echo $?').stdout).toBe('0\n');
});

test('a location that repeats a repetition answers a long path that it does not match', () => {
  const site = 'server { location ~ ^/([a-z0-9]+-?)+$ { return 200 "article $1"; } location / { return 200 other; } }';
  const slug = '/how-to-run-a-database-on-kubernetes-without-losing-your-data';
  expect(serve(site, get(`${slug}.html`) + get(slug))).toBe('otherarticle data');
});
