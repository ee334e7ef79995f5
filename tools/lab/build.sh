# builds the static site in dist/ and prints its sizes
# usage: ./lab build
#
# dist/ runs under any path of any static host. Next to each file are its .br and .gz copies, for hosts that can
# send them; a host that can't may leave them out. The headers to set are in web/site/policy.txt (docs/hosting.md).
# dist/downloads/ has the SCORM package and the offline file.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
[[ $# == 0 ]] || wrong "'build' takes no arguments, found '$1'"
if site_is_fresh; then
  say "dist/ is up to date: nothing changed since it was built"
  node tools/sizes.mjs --table dist
else
  build_site
fi
