// Tests that `why` names the edit that broke a working application, that its undo repairs it, and that it blames no
// harmless edit.
import { expect, test } from 'vitest';
import { stepCommand } from '../../../base/text/remedy.ts';
import { whyLines } from '../../../features/cluster-commands/why-lines.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { flowOf } from '../../../cluster/observe/observe-flow.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import type { Why } from '../why.ts';

const PASSWORD = 'tr0ub4dor';
const APPLICATION = `kubectl create configmap pages --from-literal=index.html=soup --from-literal=ok.html=ok
kubectl create secret generic login --from-literal=word=${PASSWORD}
kubectl apply -f - <<'END'
apiVersion: apps/v1
kind: Deployment
metadata: {name: menu}
spec:
  selector: {matchLabels: {app: menu}}
  template:
    metadata: {labels: {app: menu, tier: front}}
    spec:
      volumes: [{name: pages, configMap: {name: pages}}]
      containers:
        - name: web
          image: nginx:1.27
          ports: [{name: http, containerPort: 80}]
          volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]
          readinessProbe: {httpGet: {path: /ok.html, port: 80}}
---
{apiVersion: v1, kind: Service, metadata: {name: menu}, spec: {selector: {app: menu, tier: front}, ports: [{port: 80, targetPort: http}]}}
END
kubectl create deployment stock --image=hashicorp/http-echo:1.0 -- /http-echo -text=${PASSWORD}
kubectl expose deployment stock --port 81 --target-port 5678
sleep 40`;
const CONTAINER = '/spec/template/spec/containers/0';
const [MENU, MENU_SERVICE, STOCK_SERVICE] = [
  'deployments/default/menu',
  'services/default/menu',
  'services/default/stock',
];

const patch = (object: string, path: string, value: unknown): string =>
  `kubectl patch ${object} --type=json -p '${JSON.stringify([{ op: value === undefined ? 'remove' : 'replace', path, value }])}'`;

function after(script: string, setup = '') {
  const cluster = bootedCluster({ addons: true });
  const shell = new ScriptRunner(cluster);
  const run = (commands: string): string => {
    const { exitCode, output } = shell.run(`set -e\n${commands}`);
    expect(exitCode, output).toBe(0);
    return output;
  };
  run(`${setup}\n${APPLICATION}\n${script}\nsleep 200`);
  return { cluster, run, why: (object: string) => cluster.why(object) as Why };
}

test.each([
  {
    edit: 'kubectl set selector service stock app=menu',
    asked: STOCK_SERVICE,
    sentence:
      'Service stock worked until “kubectl set selector service stock …” changed spec.selector.app from stock to menu.',
    advice: 'Set spec.selector.app back to stock. If the change was intended, set targetPort to 80',
  },
  {
    edit: `${patch('service stock', '/spec/ports/0/targetPort', 5679)}; sleep 5; kubectl label service menu team=a`,
    asked: STOCK_SERVICE,
    sentence: 'changed spec.ports[0].targetPort from 5678 to 5679.',
    advice: 'Set targetPort to 5678',
  },
  {
    edit: patch('deployment menu', `${CONTAINER}/volumeMounts/0/mountPath`, '/srv/menu'),
    asked: MENU,
    sentence:
      'changed containers[name=web].volumeMounts[name=pages].mountPath from /usr/share/nginx/html to /srv/menu.',
    advice: 'mountPath back to /usr/share/nginx/html',
  },
  {
    edit: patch('deployment menu', `${CONTAINER}/ports/0/name`, 'main'),
    asked: MENU_SERVICE,
    sentence: 'of Deployment menu from http to main.',
    advice: 'back to http',
  },
  {
    edit: patch('deployment menu', '/spec/template/metadata/labels/tier', undefined),
    asked: MENU_SERVICE,
    sentence: 'removed spec.template.metadata.labels.tier of Deployment menu.',
    advice: 'back to front',
  },
  {
    edit: patch('configmap pages', '/data/ok.html', undefined),
    asked: MENU,
    sentence: 'removed data["ok.html"] of ConfigMap pages.',
    advice: 'back to ok',
  },
  {
    edit: 'kubectl set image deployment/menu web=nginx:1.277; sleep 30; kubectl set env deployment/menu DISH=stew',
    asked: MENU,
    sentence:
      '“kubectl set image deployment/menu …” changed containers[name=web].image from nginx:1.27 to nginx:1.277.',
    advice: 'a typo in the image name',
  },
])('names $edit, and its undo brings the page back', ({ edit, asked, sentence, advice }) => {
  const { run, why } = after(edit);
  const { since, steps, next, remedy } = why(asked);
  expect(since?.sentence).toContain(sentence);
  expect(steps).toContain(since?.sentence);
  expect(next).toContain(advice);
  run(`${remedy?.steps.map(stepCommand).join('\n')}\nsleep 200`);
  expect(why(asked).verdict).toBe('works');
  expect(run('kubectl exec deployment/menu -- curl -s http://menu http://stock:81')).toBe(`soup${PASSWORD}\n`);
});

test('names the edit of an Ingress, and the edit of a Service behind it', () => {
  const setup = `kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml
    sleep 60; kubectl create ingress door --class=nginx --rule='menu.test/*=menu:80'`;
  const { run, why } = after(
    patch('ingress door', '/spec/rules/0/http/paths/0/backend/service/port/number', 88),
    setup,
  );
  const door = (): Why => why('ingresses/default/door');
  expect(door().since?.sentence).toContain('port.number from 80 to 88');
  run(
    `${door().remedy?.steps.map(stepCommand).join('\n')}; sleep 30; kubectl set selector service menu app=manu; sleep 30`,
  );
  expect(door().since).toMatchObject({ action: 'kubectl set selector service menu …', object: MENU_SERVICE });
});

test('a failed request names the same edit', () => {
  const { cluster, run, why } = after('kubectl set selector service stock app=menu');
  run('kubectl exec deployment/menu -- curl -s http://stock:81 || true');
  const cause = flowOf(cluster, cluster.actions(1).find(({ kind }) => kind === 'packet')?.root ?? 0).path?.failure
    ?.cause;
  expect(JSON.stringify(cause?.sentence)).toContain(why(STOCK_SERVICE).since?.sentence);
  expect(cause?.fix?.place).toEqual({ object: STOCK_SERVICE, path: ['spec', 'selector', 'app'] });
  expect(cause?.advice?.remedy?.label).toBe('Undo the change');
});

test.each([
  [
    'a later deletion has broken it',
    MENU,
    'kubectl set env deployment/menu A=b; sleep 20; kubectl delete configmap pages; kubectl delete pod -l app=menu',
  ],
  [
    'an earlier deletion has broken it',
    MENU,
    'kubectl delete configmap pages; sleep 5; kubectl set env deployment/menu A=b',
  ],
  [
    'it was only scaled',
    MENU,
    `kubectl set resources deployment/menu --requests=cpu=1; sleep 60; kubectl scale deployment menu --replicas=30`,
  ],
  [
    'it never worked',
    'services/default/lost',
    'kubectl expose deployment menu --name=lost --port=90; sleep 30; kubectl set selector service lost app=stock',
  ],
  [
    'it had no pods before',
    'deployments/default/idle',
    'kubectl create deployment idle --image=nginx:1.277 --replicas=0; sleep 30; kubectl set env deployment/idle A=b; kubectl scale deployment idle --replicas=1',
  ],
])('blames no edit if %s', (_, asked, script) => {
  const { verdict, since } = after(script).why(asked);
  expect({ verdict, since }).toEqual({ verdict: 'broken', since: undefined });
});

test('shows neither the old nor the new value of a field that holds the value of a Secret', () => {
  const answer = after(
    patch('deployment stock', `${CONTAINER}/command`, ['/http-echo', `-text=${PASSWORD}`, '-listen=:9000']),
  ).why(STOCK_SERVICE);
  expect(answer.since?.sentence).toMatch(/changed containers\[name=http-echo\]\.command of Deployment stock\.$/);
  expect(whyLines(answer).at(-1)).toContain('Undo that change');
  expect(JSON.stringify(answer)).not.toContain(PASSWORD);
});

const BLOG = `kubectl create deployment db --image=mysql:8.0
kubectl set env deployment/db MYSQL_ROOT_PASSWORD=first123 MYSQL_DATABASE=blog
kubectl expose deployment db --port 3306
kubectl create deployment blog --image=wordpress
kubectl set env deployment/blog WORDPRESS_DB_HOST=db WORDPRESS_DB_USER=root WORDPRESS_DB_PASSWORD=first123 WORDPRESS_DB_NAME=blog
kubectl expose deployment blog --port 80; sleep 100`;
const VISIT = 'kubectl exec deployment/menu -- curl -s http://blog';

test("blames the database's own variable, also if the next visitor comes much later", () => {
  const edit = 'kubectl set env deployment/db MYSQL_ROOT_PASSWORD=other456';
  const { run, why } = after(`${BLOG}; ${VISIT}; ${edit}; sleep 400; kubectl label service menu team=a; ${VISIT}`);
  const answer = why('deployments/default/blog');
  expect(answer.since?.sentence).toContain('blog worked until “kubectl set env deployment/db …” changed');
  expect(JSON.stringify(answer)).not.toMatch(/first123|other456/);
  run(`${answer.remedy?.steps.map(stepCommand).join('\n')}; sleep 100`);
  expect(run(`${VISIT} -o /dev/null -w '%{http_code}'`)).toMatch(/^[23]0/);
});

test('blames no edit of the database if no request had succeeded before it', () => {
  const edit = 'kubectl set resources deployment/db --requests=cpu=100m';
  const { why } = after(`${BLOG.replace('DB_NAME=blog', 'DB_NAME=news')}; ${edit}; sleep 100; ${VISIT}`);
  const { verdict, since } = why('deployments/default/blog');
  expect({ verdict, since }).toEqual({ verdict: 'broken', since: undefined });
});

test('blames the edit of a ConfigMap that the pods read at a later restart, and its undo restarts them again', () => {
  const { run, why } =
    after(`kubectl create configmap site --from-literal=site.conf='server { listen 80; root /usr/share/nginx/html; }'
    ${patch('deployment menu', '/spec/template/spec/volumes', [
      { name: 'pages', configMap: { name: 'pages' } },
      { name: 'site', configMap: { name: 'site' } },
    ])}
    kubectl patch deployment menu -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","volumeMounts":[{"name":"site","mountPath":"/etc/nginx/conf.d"}]}]}}}}'
    sleep 100; ${patch('configmap site', '/data/site.conf', 'sever {}')}; sleep 400; kubectl rollout restart deployment menu`);
  const { since, remedy } = why(MENU);
  expect(since?.sentence).toContain('of ConfigMap site');
  expect(remedy?.steps.map((step) => step.do)).toEqual(['undo', 'restart']);
  run(`${remedy?.steps.map(stepCommand).join('\n')}; sleep 100`);
  expect(why(MENU).verdict).toBe('works');
});
