# runs Lighthouse on the built site
# usage: ./lab lighthouse [PAGE…]
#
# PAGE is a folder such as 02, or '' for the front page (default: those two). Each page is loaded three times with
# Lighthouse's mobile preset, and the run with the median performance is printed, with the audits that lost points.
# Exits with 1 if performance is below 95 or another score is below 100. A busy machine lowers the performance score.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
(($#)) || set -- "" 02
need_node
need_chromium
need_lighthouse
site_is_fresh || build_site
for page in "$@"; do
  [[ -f dist/$page/index.html ]] || wrong "there is no page '$page'"
done
CHROME_PATH=$(browser_path Chromium) exec node tools/lighthouse.mjs dist "$@"
