# builds the static site in dist/ and prints its sizes
# usage: ./lab build [--url ADDRESS]
#
#   --url ADDRESS   where the site will be published. Shared links then get a picture in chats and feeds
#
# dist/ runs under any path of any static host. Next to each file are its .br and .gz copies, for hosts that can
# send them; a host that can't may leave them out. The headers to set are in web/site/policy.txt (docs/hosting.md).
# dist/downloads/ has the SCORM package and the offline file.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
if (($#)); then
  [[ $# == 2 && $1 == --url ]] || wrong "'build' only takes --url ADDRESS, found '$*'"
  need_node
  node tools/set_address.mjs "$2"
fi
if site_is_fresh; then
  say "dist/ is up to date: nothing changed since it was built"
  node tools/sizes.mjs --table dist
else
  build_site
fi
if (($#)); then
  # The next build starts from the copy without an address.
  rm "$target/lab-dist.stamp"
  node tools/set_address.mjs "$2" dist
fi
