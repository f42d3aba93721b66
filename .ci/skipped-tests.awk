# Reads Surefire's XML reports, and prints CLASS#METHOD, a tab and the reason for each skipped test.
function attribute(name) {
  if (!match($0, " " name "=\"[^\"]*")) return ""
  return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
}
/^ *<testcase / {
  class = attribute("classname")
  method = attribute("name")
  sub(/.*[.]/, "", class)
  sub(/[^A-Za-z0-9_].*/, "", method)
}
/^ *<skipped/ {
  reason = attribute("message")
  if (reason == "" && sub(/.*TestAbortedException: /, "")) reason = $0
  print class "#" method "\t" (reason == "" ? "no reason given" : reason)
}
