# Preset: managed
# Right: without a connection, git says how to bring the files into the workspace.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
said=$(git clone https://example.com/teacher/course.git 2>&1)
echo "$said" | grep -qiE 'download|upload|open the folder' || fail "$said"
echo PASS
