// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-869b3eea4060'
const FILES = ["/","/assets/ActionForm-B_EQHqDm.css","/assets/ActionForm-pLlLCCnA.js","/assets/Actions-BRzl7C3X.js","/assets/Actions-xfBgGsKD.css","/assets/AgreeWatch-c4CXxD7l.js","/assets/CallInDanger-B8Vu8wLn.css","/assets/CallInDanger-BQb0vvc8.js","/assets/CallReporter-CUe568UG.css","/assets/CallReporter-rvrLexkv.js","/assets/Cap-BI1nw_q5.css","/assets/Cap-DjN4G-Q6.js","/assets/Card-DNVpNERB.js","/assets/Cards-B9R-yt1A.js","/assets/Cards-Db8BFGrS.css","/assets/Case-CFy-QS0V.js","/assets/Case-sSE82LGK.css","/assets/CasePage-D2YgFW98.js","/assets/CaseRows-CKtRej2L.css","/assets/CaseRows-DReYcnhG.js","/assets/Cases-BplJ2pvR.css","/assets/Cases-C7iAP84G.js","/assets/Certificate-D6-Njl9H.css","/assets/Certificate-wpt5NDrW.js","/assets/CheckForm-B27Uve-d.css","/assets/CheckForm-C7ZfWFyL.js","/assets/CheckRows-BqegN2yQ.js","/assets/CheckRows-CgEf5UJZ.css","/assets/Checks-CsuNP2dR.js","/assets/Colleague-B2CizwDs.js","/assets/Colleague-CbCwNTDv.css","/assets/Course-BgYIrK4G.js","/assets/Course-CkVsyRQa.css","/assets/Decide-C3wSgKxR.js","/assets/Decide-eMAMXkIa.css","/assets/Decided-BhIRUsWY.js","/assets/Diary-DWv-ODFx.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/DoubtedSubjects-BmRPjGOK.js","/assets/Earlier-BV4x5Bj9.js","/assets/Earlier-BmX5vFw-.css","/assets/Emergency-B1MVtWio.css","/assets/Emergency-Mic8eQX4.js","/assets/End-B8KnSCsv.js","/assets/Ended-BmdueUGI.css","/assets/Ended-ByKVQdhJ.js","/assets/Entries-BV8IPuEA.css","/assets/Entries-BVDM-dT4.js","/assets/Entry-C-b2rogS.js","/assets/Entry-oQD2UsFC.css","/assets/Errand-07by2zAH.js","/assets/Errand-B8Ezg0Y5.css","/assets/Errands-ClK3h_zX.js","/assets/Errands-DPfAQU8k.css","/assets/Finder-D_QSOUdd.js","/assets/Finder-DysyARyX.css","/assets/Frame-BuT4aHHh.css","/assets/Frame-DOp6JvD1.js","/assets/Hearing-BM3MvaH-.js","/assets/Hearing-Dq_Vo2_g.css","/assets/Home-BXfbhr6C.js","/assets/Household-Dmzwan1y.js","/assets/Household-xjD8jb2o.css","/assets/Households-DFMUlyNh.js","/assets/Item-CPE4Smds.js","/assets/Item-Cefo0R03.css","/assets/Kept-1PA2r_QM.css","/assets/Kept-D6pt6Eo8.js","/assets/Listing-BlGLGzbt.js","/assets/Listing-CPSVIqQm.css","/assets/Loop-DYOIp4JI.js","/assets/Loop-FgunV0af.css","/assets/MarkPlace-CUtWdlTX.css","/assets/MarkPlace-jSAQ00ir.js","/assets/Me-BKddulcK.js","/assets/Me-BRgCyRV2.css","/assets/Merged-Co-GU9PR.js","/assets/Merged-DaloY5Tq.css","/assets/Messages-B8qhDT0y.js","/assets/Messages-C7aEIXcm.css","/assets/Near-DZ52mVPe.js","/assets/Notifications-BjLtCOnd.js","/assets/Notifications-faL_Avk2.css","/assets/Offers-Djo2u_Gs.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-DbF5rt-B.js","/assets/OrderPage-CneqGGPN.js","/assets/Orders-B0TT_jBi.js","/assets/Orders-BtOMA8bQ.css","/assets/Orders-CWZKMuGz.js","/assets/Orders-Cmq8HvtQ.css","/assets/Origin-BfInk69E.js","/assets/OwnData-CJxV7AAn.js","/assets/OwnData-CVfpkLrp.css","/assets/PageFrame-DMgDoQOV.js","/assets/Parts-DuqkAZYf.css","/assets/Parts-j0eajehk.js","/assets/Person-gl5jrz9a.js","/assets/PhoneSteps-B-Z8_f9E.css","/assets/PhoneSteps-C7KRKdBu.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-vd-eiUMO.js","/assets/PickField-DVLYG7au.js","/assets/PickField-DvgXriuG.css","/assets/Pictures-BD8NpLIg.css","/assets/Pictures-MEmZvY92.js","/assets/PlaceField-DC2F-Dt3.js","/assets/PlaceField-gJVipQh0.css","/assets/QrCode-NRx-JLmP.js","/assets/Records-D1f3k-Kg.js","/assets/Replies-B9vsrggP.js","/assets/Replies-Bu4UqOJl.css","/assets/ReplyList-BSOcIhu5.css","/assets/ReplyList-DOmyyt3b.js","/assets/Report-BhrKxGLP.js","/assets/Report-BmJsH2Mf.css","/assets/ReporterForm-DXvG2LQi.css","/assets/ReporterForm-e0MjDB2V.js","/assets/Row-CuBdcu5u.css","/assets/Row-D-alnaTj.js","/assets/Seal--7AUQHIy.css","/assets/Seal-D82aBTlX.js","/assets/SearchField-CuKhJbvh.css","/assets/SearchField-DYNj7-I2.js","/assets/Sheet-BgWHM664.js","/assets/Sheet-Dm-do0dR.css","/assets/Speaker-BAqq0OZ4.js","/assets/Speaker-BKrvt5xy.css","/assets/Switch-BAi8tDE6.css","/assets/Switch-CXAKoSnx.js","/assets/Today-BtdE2Dce.js","/assets/Today-CIenuS3K.css","/assets/Topic-Cv8fCOpJ.js","/assets/Topic-CwWdamyB.css","/assets/Unmerge-C7r0kqw9.js","/assets/Volunteers-Cnn7WjAL.js","/assets/Volunteers-Hsqy5_Rs.css","/assets/Vote-B35OENYL.js","/assets/Vote-D0DUS9oc.css","/assets/Waiting-BXq2dofB.js","/assets/Waiting-CxTD6VVA.css","/assets/WatchPage-DW2lANqe.js","/assets/Watches-BTRWd9PE.css","/assets/Watches-BgnB3bY8.js","/assets/actions-RQojaiiG.js","/assets/address-BEdJDLE3.js","/assets/ballots-CP7NxjaY.js","/assets/check-RSYySTi7.js","/assets/choice-B4ZcDyi1.js","/assets/course-Dy2wjkY9.js","/assets/danger-BQDnf441.js","/assets/day-DDDuiplz.js","/assets/download-D45X_er5.js","/assets/draft-BR1UF3XJ.js","/assets/dwellers-DQZ6J1gs.js","/assets/en-C3CWTury.js","/assets/errand-BBdxj3Od.js","/assets/index-DPqYg-Bq.css","/assets/index-EROt99cg.js","/assets/keptPictures-CqKSI4rr.js","/assets/limits-LRMzIWPY.js","/assets/listings-CwZ59sBP.js","/assets/names-Bxelo_rT.js","/assets/open-DM9CVOXM.js","/assets/pageClass-D7J5Pzia.js","/assets/photo-Cg6zVOyH.js","/assets/place-BC3p_aZP.js","/assets/placeMap-DOCTzvOE.js","/assets/prefill-b6mP-jxt.js","/assets/redaction-DqBPDUX4.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-I6ZTNZlF.js","/assets/step-NQvkfvDh.js","/assets/steps-u0epc0Zq.js","/assets/stored-BbbIKs6_.js","/assets/stored-CK8kPWen.js","/assets/time-Dc2VMlN7.js","/assets/times-DuCZxVdT.js","/assets/title-DZRHUPqr.js","/assets/words-CQVvtNuo.js","/assets/words-Cj4ig77j.js","/assets/words-D00IeI6j.js","/assets/words-DD6kF8oo.js","/assets/words-D_lzZgNV.js","/assets/words-Dgm7osGC.js","/assets/words-V5ORFEvV.js","/assets/words-VG7E1BVL.js","/assets/words-n48TdwxR.js","/icon.svg","/manifest.webmanifest"]

self.addEventListener('install', event => {
  // `reload` goes past the HTTP cache: an old index.html would name files that are gone.
  event.waitUntil(
    caches.open(CACHE).then(cache => cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))),
  )
})

// Said by a page that has just begun.
self.addEventListener('message', () => self.skipWaiting())

self.addEventListener('activate', event => {
  // The page of the first visit needs these files too, and may stay open all day.
  event.waitUntil(self.clients.claim())
  event.waitUntil(
    caches.keys().then(names => Promise.all(names.filter(name => name !== CACHE).map(name => caches.delete(name)))),
  )
})

self.addEventListener('fetch', event => {
  const { method, mode, url } = event.request
  const { origin, pathname } = new URL(url)
  if (method !== 'GET' || origin !== location.origin || /^\/(api|public)(\/|$)/.test(pathname)) return
  event.respondWith(kept(mode === 'navigate' ? '/' : event.request).then(found => found ?? fetch(event.request)))
})

/** Find a file. A phone can clear or lose this storage: then the network has it. */
const kept = wanted =>
  caches
    .open(CACHE)
    .then(cache => cache.match(wanted))
    .catch(() => undefined)
