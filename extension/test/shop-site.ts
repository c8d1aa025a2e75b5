// The manifests of a small web site with styles, an image, forms, redirects and cookies, for the tests of Open My App.
import { serviceText, together } from './manifests.ts';

export const INGRESS_NGINX =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml';

const SERVER = `server {
  listen 80;
  root /site;
  location = /echo { default_type text/plain; return 200 "$request_method $host $request_uri length=$http_content_length cookie=$http_cookie"; }
  location = /login { add_header Set-Cookie "user=ada; Path=/; Domain=$host"; return 302 /echo; }
  location = /loop { return 302 /loop; }
  location = /large.html { root /tmp; }
}`;

const FILES = {
  'index.html': `<!doctype html><html lang="en"><title>Tea shop</title><link rel="stylesheet" href="site.css">
<main><img src="cup.svg" alt="A cup"><h1>Tea &amp; Crème</h1>
<p><a href="login">Log in</a> · <a href="/stock.json" target="_top">Stock</a> · <a href="#order">Order</a></p>
<form action="echo"><label>Search <input name="name"></label></form>
<form id="order" action="/echo" method="post"><input type="hidden" name="action" value="buy"><button name="tea" value="green">Buy</button></form></main>`,
  'site.css':
    '@import "colours.css"; body { font: 16px sans-serif; margin: 24px } form { margin: 12px 0 } main { background: url(cup.svg) no-repeat 100% 100% }',
  'colours.css': 'h1 { color: rgb(0, 100, 0) } body { background: #fbf7ee }',
  'cup.svg':
    '<svg xmlns="http://www.w3.org/2000/svg" width="48" height="32"><path d="M0 0h48q0 32-24 32T0 0" fill="#6a4"/></svg>',
  'stock.json': '{"tea": "<b>green</b>"}',
};

/** Deployment and ClusterIP Service `tea`. The Service `typo` has a wrong targetPort. */
export function shopSite(moreFiles: Readonly<Record<string, string>> = {}): string {
  const configMap = (name: string, data: object): string =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata: ${JSON.stringify(data)}\n`;
  const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: { name: tea }
spec:
  selector: { matchLabels: { app: tea } }
  template:
    metadata: { labels: { app: tea } }
    spec:
      volumes: [{ name: site, configMap: { name: site } }, { name: server, configMap: { name: server } }]
      containers:
        - name: nginx
          image: nginx:1.27
          ports: [{ containerPort: 80 }]
          volumeMounts: [{ name: site, mountPath: /site }, { name: server, mountPath: /etc/nginx/conf.d }]
`;
  return together(
    configMap('server', { 'default.conf': SERVER }),
    serviceText('tea', 'ClusterIP', '[{ port: 80 }]', 'tea'),
    serviceText('typo', 'NodePort', '[{ port: 80, targetPort: 3000 }]', 'tea'),
    deployment,
    configMap('site', { ...FILES, ...moreFiles }),
  );
}
