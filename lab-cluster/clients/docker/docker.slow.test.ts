// Tests docker and podman on the computer, and the way of an image through the registry into a pod.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { replay } from '../../cluster/time/replay.ts';
import { readSession, writeSession } from '../../cluster/time/session-format.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const OPTIONS = { addons: false, workers: 1 };
const HELPERS = `R=registry.lab.example
build() { printf "FROM $2\\n" | \${TOOL:-docker} build -q -t $1 -f - . >/dev/null 2>&1; }
push() { build "$@"; docker push -q $1 >/dev/null; }
state() { kubectl get pod $1 -o jsonpath='{..state.waiting.message}{"\\n"}'; }
`;

let cluster: Cluster;
beforeAll(() => {
  cluster = bootedCluster(OPTIONS);
});

/** Each script gets a new computer. */
function run(script: string, on = cluster): string {
  return new ScriptRunner(on).run(HELPERS + script).output;
}

describe('on the computer', () => {
  test('a published port reaches the server until its container stops', () => {
    const output = run(`echo hello > index.html; build web 'nginx\\nCOPY index.html /usr/share/nginx/html'
      docker run -d --name web -p 8080:80 web >/dev/null; sleep 1; curl -s localhost:8080
      docker ps --format '{{.Names}} {{.Ports}}'; docker logs -n 1 web | grep -o '"GET.*200'; docker exec web cat /usr/share/nginx/html/index.html
      docker run -d -p 8080:80 web 2>&1 | grep -o 'port is already allocated'
      docker rm web 2>/dev/null || docker stop web; curl -s localhost:8080; echo $?; docker rm web`);
    expect(output).toBe(
      'hello\nweb 0.0.0.0:8080->80/tcp\n"GET / HTTP/1.1" 200\nhello\nport is already allocated\nweb\n7\nweb\n',
    );
  });

  test('run passes input, variables and the exit code, and --rm removes the container', () => {
    const output = run(
      `build x busybox; echo a | docker run --rm -i -e B=b x sh -c 'read a; echo $a$B; exit 3'; echo $?; docker ps -aq`,
    );
    expect(output).toBe('ab\n3\n');
  });

  test('podman has its own images, below localhost/', () => {
    const output = run(
      `TOOL=podman build x:1 busybox; podman images --format '{{.Repository}}:{{.Tag}}'; docker images -q; docker tag x:1 y`,
    );
    expect(output).toBe('localhost/x:1\nError response from daemon: No such image: x:1\n');
  });

  test('podman stops and removes everything with --all', () => {
    const output =
      run(`TOOL=podman; build x busybox; podman tag x y; build z 'busybox\\nENV A=1'; build z 'busybox\\nENV A=2'
      podman run -d x sleep 99 >/dev/null; podman run z true; podman rm --all x; podman stop -a -t 0 | wc -l; podman rm --all | wc -l
      podman rmi --all | grep -c Deleted; podman ps -aq; podman images -q; podman rmi -a`);
    expect(output).toBe('Error: no arguments are needed with --all\n2\n2\n3\n');
  });

  test('a login goes to the file that the variables name', () => {
    const output = run(`in="login -u erin -p x $R"
      { podman $in; REGISTRY_AUTH_FILE=a.json podman $in; DOCKER_CONFIG=/tmp/d docker $in; } >/dev/null 2>&1
      grep -l $R $XDG_RUNTIME_DIR/containers/auth.json a.json /tmp/d/config.json`);
    expect(output).toBe('/run/user/0/containers/auth.json\na.json\n/tmp/d/config.json\n');
  });

  test.each(['docker save', 'podman save', 'podman save --format oci-archive'])(
    '%s writes files with their digests as names, which load reads',
    (save) => {
      const output =
        run(`TOOL=${save.split(' ')[0]}; build a.io/x:1 'busybox\\nRUN echo é > /x; rm /bin/ls\\nCMD cat /x; which ls'
      id=$($TOOL images -q); ${save} -o x.tar a.io/x:1; $TOOL rmi $id >/dev/null; mkdir t; tar xf x.tar -C t
      find t -type f | grep '[0-9a-f]\\{64\\}' | xargs sha256sum | awk '!index($2, $1) { wrong++ } END { print (NR >= 3), wrong + 0 }'
      gzip < x.tar | podman load; [ $(podman images -q) = $id ] && podman run a.io/x:1; head -c 3000 x.tar | docker load`);
      expect(output).toBe('1 0\nLoaded image: a.io/x:1\né\narchive/tar: invalid tar header\n');
    },
  );

  test.each([
    ['docker compose up', 'docker: docker compose is not simulated: start each container'],
    ['podman run -v a:b x', 'Error: -v is not simulated: put the files into the image'],
    ['curl -s https://$R/v2/_catalog', 'Warning: kubelab does not simulate HTTP requests to registry.lab.example'],
    ['docker run --rm=maybe x', 'invalid argument "maybe" for "--rm" flag'],
    ['docker tag a', "docker: 'docker tag' requires 2 arguments"],
  ])('"%s" is refused', (script, start) => {
    expect(run(script).slice(0, start.length)).toBe(start);
  });
});

describe('in the cluster', () => {
  test('an image that was only built cannot be pulled, and why says so', () => {
    run(
      `build team/local:1 busybox; kubectl run local --image=team/local:1; kubectl run never --image=team/local:1 --image-pull-policy=Never; sleep 3`,
    );
    expect(run('kubectl get pods local never --no-headers | tr -s " " | cut -d" " -f3')).toBe(
      'ErrImagePull\nErrImageNeverPull\n',
    );
    for (const name of ['local', 'never'])
      expect(run(`kubelab why pod/${name}`)).toContain(
        `team/local:1 of container ${name} exists only on your computer`,
      );
  });

  test('a tag that the user gave is not assumed to exist in a public repository', () => {
    const names = [
      'tomcat:mine',
      'tomcat:1.0',
      'grafana/grafana:mine',
      'tomcat',
      'grafana/grafana:11.1.0',
      'nginx:1.27',
    ];
    run(`for name in ${names.join(' ')}; do build $name busybox; done`);
    expect(names.filter((name) => 'missing' in (cluster.parts.images.find(name) ?? {}))).toEqual(names.slice(0, 3));
  });

  test('a pod gets the settings of the Dockerfile, and its own replace them', () => {
    const output =
      run(`push $R/public/set 'busybox\\nENV A=1 B=2\\nWORKDIR /w\\nUSER 7\\nENTRYPOINT ["sh", "-c", "echo $0 $A$B $PWD $(id -u)"]\\nCMD ["cmd"]'
      kubectl run set1 --image=$R/public/set --restart=Never >/dev/null; kubectl run set2 --image=$R/public/set --restart=Never --env B=3 -- args >/dev/null
      sleep 5; kubectl logs set1; kubectl logs set2`);
    expect(output).toBe('cmd 12 /w 7\nargs 13 /w 7\n');
  });

  test('runAsNonRoot rejects an image without USER, and one with the name of a user', () => {
    const output = run(`push $R/public/root busybox; push $R/public/named 'busybox\\nUSER nobody'
      for n in root named; do kubectl run $n --image=$R/public/$n --overrides='{"spec":{"securityContext":{"runAsNonRoot":true}}}' >/dev/null; sleep 3; state $n | sed 's/ (pod.*//'; done`);
    expect(output).toBe(
      'container has runAsNonRoot and image will run as root\ncontainer has runAsNonRoot and image has non-numeric user (nobody), cannot verify user is non-root\n',
    );
  });

  test('a node keeps the old image of a tag, unless the policy is Always', () => {
    const output =
      run(`start() { kubectl run $1 --image=$R/public/tag:1 --restart=Never $2 >/dev/null; sleep 3; kubectl logs $1; }
      push $R/public/tag:1 'busybox\\nCMD echo old'; start tag1; push $R/public/tag:1 'busybox\\nCMD echo new'; start tag2; start tag3 --image-pull-policy=Always`);
    expect(output).toBe('old\nold\nnew\n');
  });

  test('a private image needs a pull secret with the right server, user and password', () => {
    const output = run(`build $R/dana/app 'busybox\\nCMD sleep 1000'; docker push -q $R/dana/app 2>&1 | head -1
      for u in eve dana; do docker login $R -u $u -p right >/dev/null 2>&1; done; docker login $R -u dana -p wrong 2>&1 | grep -o '401.*'; docker push -q $R/dana/app >/dev/null
      try() { kubectl create secret docker-registry $1 --docker-server=$2 --docker-username=$3 --docker-password=$4 >/dev/null
        kubectl run $1 --image=$R/dana/app --overrides='{"spec":{"imagePullSecrets":[{"name":"'$1'"}]}}' >/dev/null; sleep 3; state $1 | sed 's/.*: //'; }
      try p1 other.io dana right; try p2 $R dana wrong; try p3 $R eve right; try p4 https://$R/v2/ dana right; kubelab why pod/p2 | head -1`);
    expect(output.split('\n')).toEqual([
      'no basic auth credentials',
      '401 Unauthorized',
      'no basic auth credentials',
      '401 Unauthorized',
      'authorization failed',
      '',
      "Pod p2 cannot start: the image registry.lab.example/dana/app of container p2 is private, and the pod's pull secrets (p2) have no valid login for dana at registry.lab.example.",
      '',
    ]);
  });

  test('a placeholder listens on the port of EXPOSE, and its pod is only assumed to work', () => {
    const output =
      run(`push $R/public/go 'golang\\nRUN go build -o /app\\nFROM busybox\\nCOPY --from=0 /app /\\nEXPOSE 9123\\nCMD ["/app"]'
      kubectl run go --image=$R/public/go >/dev/null; sleep 5; kubectl exec go -- netstat -ltn | grep -o ':9123\\|:80'; kubelab why pod/go | head -1`);
    expect(output).toBe(
      ':9123\nPod go is only assumed to work: kubelab built registry.lab.example/public/go without go build (line 2), does not run "/app", and assumes that the program of the image works.\n',
    );
    expect(run('kubectl expose pod go --port=9123 >/dev/null; sleep 2; kubelab why service/go')).toMatch(
      /^Service go is only assumed/,
    );
  });

  test('the kubelet has an archive that was loaded into the namespace k8s.io, but not one in another', () => {
    const output =
      run(`build loaded:1 'busybox\\nCMD echo loaded'; docker save -o x.tar loaded:1; scp -q x.tar node-1:/tmp/
      start() { kubectl run $1 --image=loaded:1 --restart=Never --image-pull-policy=Never >/dev/null; sleep 3; }
      ssh node-1 ctr images import /tmp/x.tar; start l1; state l1; ssh node-1 ctr -n=k8s.io images import /tmp/x.tar >/dev/null; start l2; kubectl logs l2`);
    expect(output).toBe(
      'unpacking docker.io/library/loaded:1...done\nContainer image "loaded:1" is not present with pull policy of Never\nloaded\n',
    );
  });

  test('a push is replayed from a session file, survives saving, and is gone before its instant', () => {
    const first = bootedCluster(OPTIONS);
    const beforeUs = first.nowUs;
    run(
      `sleep 1; push $R/public/kept:1 'busybox\\nRUN echo é > /x\\nCMD cat /x'; kubectl run kept --image=$R/public/kept:1 --restart=Never; sleep 3`,
      first,
    );
    const { recording, state } = readSession(writeSession(first, OPTIONS, []).text);
    if (typeof recording === 'string') throw new Error(recording);
    expect(replay(createCluster, OPTIONS, recording.inputs, recording.end).traceHash).toBe(first.traceHash);
    const earlier = replay(createCluster, OPTIONS, recording.inputs, { timeUs: beforeUs });
    expect(earlier.parts.images.find('registry.lab.example/public/kept:1')).toMatchObject({ missing: 'tag' });
    expect(run('docker run $R/public/kept:1 2>/dev/null', createCluster({ ...OPTIONS, resume: state }))).toBe('é\n');
  });
});
