# sets up what is missing, builds the lab and serves it on this machine
# usage: ./lab serve [--port N] [--open] [--release [--watch]]
#
# By default this is a development build. The first time, the lessons are served while the other pages still compile.
# Saving a file rebuilds what depends on it and reloads the page.
#
#   --port N    use this port instead of 8080; 0 picks a free one
#   --open      open the page in your browser
#   --release   serve the hosted site, as ./lab build makes it
#   --watch     rebuild the hosted site whenever a source changes (the development build always does)
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

serve=(node tools/serve.mjs) release=no watch=no
asked_for_help "$@" && { usage; exit; }
while (($#)); do
  case $1 in
    --port)
      [[ ${2:-} =~ ^[0-9]{1,5}$ && $2 -le 65535 ]] || wrong "--port takes a number from 0 to 65535, found '${2:-}'"
      serve+=(--port "$2")
      shift
      ;;
    --port=*) set -- --port "${1#--port=}" "${@:2}"; continue ;;
    --open) serve+=(--open) ;;
    --release) release=yes ;;
    --watch) watch=yes ;;
    *) wrong "'serve' does not know '$1'" ;;
  esac
  shift
done

if [[ $release == no ]]; then
  need_dev_tools
  say "building the lab: its content compiler, the course, then the other pages. The first time takes several minutes"
  exec "${serve[@]}" --site "$dev_site" --target "$target"
fi

need_node
if site_is_fresh; then say "dist/ is up to date: nothing changed since it was built"; else build_site; fi
[[ $watch == yes ]] || exec "${serve[@]}" --site dist

"${serve[@]}" --site dist &
server=$!
trap 'kill $server 2>/dev/null || true' EXIT
trap 'exit 0' INT TERM
tried=$(sources_stamp)
while kill -0 $server 2>/dev/null; do
  sleep 1
  now=$(sources_stamp)
  [[ $now == "$tried" ]] && continue
  tried=$now
  say "a source changed"
  # In a process of its own: a source that does not compile must not end the server.
  if bash tools/lab/build.sh; then say "built; reload the page"; else say "not built; the page stays as it was"; fi
done
wait $server
