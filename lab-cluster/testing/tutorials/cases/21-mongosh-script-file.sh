# Preset: managed
# Right: it runs the file.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl run store --image=mongo:7 && sleep 60
echo 'db.pears.insertOne({ripe: true})' > fill.js && kubectl cp fill.js store:/tmp/fill.js
count() { kubectl exec store -- mongosh orchard --quiet --eval 'db.pears.countDocuments()'; }
kubectl exec store -- mongosh orchard --quiet /tmp/fill.js
code=$?
[ "$(count)" = 1 ] || fail "exit code $code, and $(count) documents"
kubectl exec store -- mongosh orchard --quiet -f /tmp/fill.js
[ "$(count)" = 2 ] || fail 'the flag -f'
echo PASS
