import { decodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'

/** The links of runs that are hard to tell well. Append one to the app's address to see it. */
export const REPORTED_LINKS = {
  'two-terms':
    '#w1.c26r_gljZGOSZ2BgYJFyVCgvyixJVUgpLcrMS1dIVChILCrJLMnMz2Nn_zXHs5CFkbGC0fDtNi5GTiYmZhZmRiZWRiaQaCWjESOz5CKW70v9GZV2npBi5D39VIyxkA2k3pjj4pc8JgYGMfb80pLk_NxUzryf_O8B',
  'note-and-answer':
    '#w1.vAKl0KzKXY-xTgJBEIZv7g7RGCiMgdBNop14CSC1IRR0NiRSL7eDd-HYxd29O-4ZaGgsLdDOxsTE-BQ-gC_gI1i7B5VWk8z83_z_DwduxXEcvznAJVMmNrEUyARHhqFiOqrWn99acAbuOXj3HsAKOuC3tu7rdxUm4JarArrgtbb-52MD2uBegjd6WJ_CaP3uQ81K_JLqWcmTe_jxM3Edp3YxlGliPaxVOBcyT4jfEcdcxYYwYhnhlEhgIrW5rn_BjQxwtRl2MGf6HxGbCMdXu8TjPnKZizZqibHZacsuSYImUkSoU5XFmVS6vS8oCuyhnGEfM2lIaYxFmKScLEUBFpthd_dDUEbqr2uJlyeu5HJJPMCB1umCNM50IcLd2UTMoJBTyQsM2cIWsh_2cZkdlkIe63nQqCTElGhWjo_Wty8nvw',
  'split-write-heal':
    '#w0.SKrKknMBBgIfAAAABA1GcmVzaCBjbHVzdGVyBwTYixcJAgIDBAMBAgUBAXEEAQF4ATHQ8SJxAgEBeQEy3rkHDQiXz4IBAAAACcWSNTI',
  'entries-arriving':
    '#w1.YjVNlehjZGOSZ2BgYJF2VChOLSpLLZrpUKyQXJRYnKGQmJeiUJRaUlqUx8667XylAiNjIQsjYwWjYRsviFHJaNQjBRExfrYkTJNjef9lRiYGBjGe3MTMPP2i1MLS1OISzsf3ErcBAA',
  'one-survivor':
    '#w0.WjFsOogBBgIfAAAABBNMb3NpbmcgdGhlIG1ham9yaXR5Bwi6rs0BIAEBIQECcQQBAXgBMQEDGaIC06gGASLXzhUBIwECKQEDKgiB-uwBAgAAFgdvdXRjb21lCSwuRPA',
  'three-copies':
    '#w0.RcUQD70BBgIfAAAABA9Mb3NpbmcgYSBzZXJ2ZXIHBLquzQEgAQEhAQJxBAEBeAExAQMZogIIw9DRAQIAABYGY29tbWl0Ccq9skM',
  'two-of-four':
    '#w0.SYjLVJ8BBgIfAAAAAwQEE0xvc2luZyB0aGUgbWFqb3JpdHkHBKGTGAEgAQIhAQNxBAEBeAExAQQZogII9YIbAAAAFgVzdHVjawlNLiOi',
  'applies-again':
    '#w0.Udycs_kBBgIfAAAABBtBIGxlYWRlcplAcyBjcmFzaCBhbmQgcmV0dXJuBwSA6jBxBAEBeAExAQEZogLepxIiuJwiKwinv2cCAAAWBWxlYXJuCUX7lPw',
  'overtaken-heartbeat':
    '#w0.SPCthq0BBgIfAAAABBJEZWxheWluZyBhIG1lc3NhZ2UHBIDqME8BARckDGQBAnEEAQF4ATEBAxmiAgiBkzcCAAAWBWV2ZW50CRIee8E',
  'two-leaders-of-nine':
    '#w1.XnRKKTBjZGNiZGBgYOZkkXJUKC_KLElVSCktysxLV0hUKEgsKsksyczPY2VkE2Fnv8DvcuEvKx8TI2MFoyEDlH5wlIOTkYWRiZkFJsLgceCPKC_HDCYOBgYx9vzSkuT83FQA',
  'nine-servers':
    '#w0.Trq-dsQBBgIfAAAAAwkEDkEgY2x1c3RlciBvZiA5BwSSjRcJAgQDBAUGBQECBwgJAQFxBAEBeAEx_KAYcQkBAXkBMtykCA0It7w4AgAACe04ceI',
  'catch-up-first':
    '#w1.WqyNn-djZGOSZ2BgYOF1K0otzlBIziktLkktYmefMUlcacMrmUJWRsYKRsOmNTXat66HcTIxsbAyMzIxH1qjDJKpZDRaM4GpkAWkxvjTvFhejqtHHzIDjeNkDC73BwA',
  'second-repair':
    '#w1.eUcJE7FjZGOSZ2BgYOF1K0otzlBIziktLkktYueeMUlcacMrmUJWRsYKRsOmNTXat66HcTIxsbAyMzIxH1qjDJKpZDRaM4GpkAWkxvjTvFjeCy_DgWqYWYBqWDd0MIJkKhlNruy0KGQDqTF91MDBy7Hy_RIWJgYGTuO-ZhkA',
  'quick-commands':
    '#w1.PHezT5BjZGOSZ2BgYOF1K0otzlBIziktLkktYmde8SKkkIWRsYLRkJERxKhkNFqmBREx5lh8OIqJgYGz-sXZEwA',
  'three-followers':
    '#w1.owFdwhykY2RjkmdgYGBmZ-FzVEjOKS0uSS1SyE9TMGcXe9UaXsjCyFjBaMjIKLmIiZEJxKtkNGJkllzEwsgCkTNmZJVcxMbIBpEzYWSXXMRx6qQuJxMzMwsrCyMTG3vfKU-IUlOQMVwwY8xAxvDAjDEHGcM3bRlTIRNI0uLDrAQQq4LREqhpAdAcsDiToQFQ1wK2KaccXeft9ublWDt3KgvQ9Zzz-dxlAQ',
  lossy: '#w0.PEix01cBBgIfAAAABA1GcmVzaCBjbHVzdGVyBwPak2cUAQeAtRgBAXEEAQF4ATEBAhmiAgibprsBAgAACfW-_Oo',
  'members-on-a-phone':
    '#w0.UJf2czgBBgIfAAAABA1GcmVzaCBjbHVzdGVyBwbU9k9xBAEBeAExAQEZogIBAnEEAQF5ATIBAxmiBKK_Lh0BBgCivBAdAAEDCKvavQEAAAAJ8sWMbQ',
  'figure-8-by-hand':
    '#w0.gQFvspI-AQYCHwAAAAQNRnJlc2ggY2x1c3RlcgcS_aAWAQkCAgMEAwECBQECcQQBAXgBMQEDGaICi_kBASKDtBUBcQYBAXkBMgECGaQCAQMWQggBBBZDBgEFFkAGAQYWQQYBByQBCA0BCSvwvSkiAQEtAQJIAQNIAQRICJOUXwEAAAmI334M',
  'for-slides':
    '#w1.WHEdIiZjZGOSZ2BgYOF1K0otzlBIziktLkktYmc7MC2qkIWRsYLRcEcLGycTEzMLMyMT66vZciDRSkajFQuYIPLG086qFbKBxEzufGLn5Tg7Yz4T0EDOhS922wMA',
  'skipped-duplicate':
    '#w1.XtGSimZjZGOSZ2BgYFFyVChKLSmqVMhJzEspVkhKzcjMS1FIVMhLLU8tUigvyixJZeeYMlFOhFGCkZGRj4WRsYLRiJFJchHTzh_cUL4xiM_W5CGmxbKmy1OBkVGT4w0n0HAA',
  'three-changes-at-once':
    '#w0.XGfVGhkBBgIfAAAABC5UaHJlZSBtZW1iZXJzaGlwIGNoYW5nZXMgYXJlIHJlcXVlc3RlZCBhdCBvbmNlBwTewRkOBAEBeAExAQEdAQYAAQIdAQcAAQMdAAEBCN_BGQUAAA',
  'three-disks-stall':
    '#w1.UZfc-0pjZGOSZ2BgYJEJyShKTVVIy8_JyS9PLSpWSE7My8svUSgvyixJZWc9s1i-gLGhfTkfI2MBE5hmKmAB08yFLIyMFYyGjCySi5g4zi6WZ2NgAAA',
  'five-commands':
    '#w1.SzU9IFljZGOSZ2BgYOF1K0otzlBIziktLkktYmfdtVCikIWRsYLRcNNEJhCrktHoIjcjRMx47hlGRoigyUMxqKApx-mPU5mAZnGu2bnrPgA',
  snapshots:
    '#w1.b2Y_X6VjZGOSZ2BgYOF1K0otzlBIziktLkktYuf99tVPhFGYmZFRgZGpkIWRsYLRkJFZchETIwuIV8loxMgquYiFkQ0iZ8zILrmI7eFldkaIrAkjk-QiDkZmiKwpI4vkIq57pwM0Oa7O3cEItI7TY7byUwA',
  'lossy-crash':
    '#w1.UJrNBKZjZGPiYWBgYOF1K0otzlBIziktLkktYmVkn7CQn51172lJxkJWRsYKRsNFt5hArEpGo_MfGRmVL90T1-k4yFPIDJI05nh5pApoCue74gMxAA',
  'new-server-down':
    '#w0.RDWles4BBgIfAAAAAwMEDUZyZXNoIGNsdXN0ZXIHBcycN3EEAQF4ATHX-QMBIAECHQEEALD9JiPW3lUpCNG-0AEAAAAJ_lCN4g',
  'one-cut-link':
    '#w0.Pk14HMsBBgIfAAAABA1GcmVzaCBjbHVzdGVyBwSMwj4LAwQBAQsEA9SbDCDWyTVxBAEBeAExCM35qgEBAAAJ59dE4A',
  'tied-timers': '#w0.NRNzUIEBBgIfAAAABA1GcmVzaCBjbHVzdGVyBwOA6jAiAQGOAQJaAQKOAQVaCK3YnQEAAAAJrh7ctQ',
  partition:
    '#w1.UX-Dr0xjZGOSZ2BgYOF1K0otzlBIziktLkktYmfteSVeyMLIWMFoeKJRgZOJmZGJlYmZZcolRpBoJaPRr16NQiaQvPG_Lhlejq1nZzABjeF03PfzBAA',
  crash:
    '#w0.Q3TYGPUBBgIfAAAABA1GcmVzaCBjbHVzdGVyBwS2lBhxBAEBeAExg50CASLctkRxAwEBeQEyqYIKASsIm6uSAQAAAAm8MTgD',
  'behind-candidate':
    '#w1.SqdYrfJjZGNiYWBgYBFISs3IzEvRTU7MS8lMSSxJZWe_wO_yYSZ7IRMjYwWjYcNlPpUDO5hAvEpGowdTJXQZFB5cZ_LgmMfGwMDAyQAEAA',
  'deposed-leader-votes':
    '#w0.YsBjUNMBBgIfAAAAAwMENkEgbG93ZXIgdGVybSBpcyB3b24gYmVzaWRlIGEgY2FuZGlkYXRlIG9mIGEgaGlnaGVyIG9uZQcFursiVgEBRAECRLiGAkWlsgMBDQiBwyQAAAAJAAAAAA',
  'high-term-returns':
    '#w0.RLA5uOEBBgIIAAAAAwMEEWhpZ2gtdGVybS1yZXR1cm5zBwTQD0Ww0gkJAgEDAgECwLgCcQMBAWsBNIDUYQ0Ihg4AAAAJAAAAAA',
  'late-heartbeat':
    '#w0.YG_NDmwBBgIfAAAAAwMEMUEgaGVhcnRiZWF0IHdpdGggYW4gb2xkIGxlYWRlckNvbW1pdCBhcnJpdmVzIGxhdGUHA_2gFgEXIASYAgECcQQBAXgBMQEDGaICCIgEAAAACQAAAAA',
  'older-last-term':
    '#w1.ZvZUNzRjZGNiY2BgYGZm4c_PSUkt0s1JLC7RLUktymXnucDvsuESJycTIyMTE_MEv0ImRsZERkMYw-jASnbXBb1sCgt62QqZGRmTGI0fnNXXXDCH0eXASnbFCX68E_xcOOZxMzAwcDIAAQA',
  'paused-follower':
    '#w0.OaR8AUkBBgIfAAAAAwIEDkEgY2x1c3RlciBvZiAyBwOW8iYyAQFxAwEBeAExAQIZoQIIl_knAAAACQAAAAA',
  'rival-yields': '#w0.IzRB3C0BBgICAAAABAxyaXZhbC15aWVsZHMHAqCcAUXwLkgJAAAAAA',
  'pre-vote':
    '#w0.UzNGyY4BBgIGAAAABA1GcmVzaCBjbHVzdGVyBQMQAREBEgEHBbjVOQkCAgMEAwECBZI4cQQBAXgBMfKKGXEEAQF5ATLuyggggKsJDQi3k3sCAAAJA5rnZQ',
  'nine-contested':
    '#w1.hQF5pevUY2RjkmdgYGDmZOF1K0otzlBIziktLkktYud7sNCOk4mFmYWVjZWRiZ2D89IhnUIWRsYKRsPmuUyMIGYlo1FfF1MhE0jQ-PNKRkYxFj5GJjFmPkZmMVY-RhYxJjlGVjF2PkY2MTY-RnYxRj5GDjEOPkZOhR2L2Hg5Vm-4zwi0mvPIa-s5AA',
  'click-during-stages':
    '#w0.T_IDFFMBBgIfAAAAAwMEG0Egc2VydmVymUBzIGNyYXNoIGFuZCByZXR1cm4HBOaLFyCEJ3EEAQF4ATGDnQIBRbusAgEpCM-V-QIAAQEBAAkpDAPL',
  'stuck-candidate':
    '#w1.TIdb_6ljZGOSZ2BgYOF1K0otzlBIziktLkktYmfdtVuJk4mZkYmZiYWVkbGQhZGxgtGQkUlyEdPOXRyMICkWViaQAiWO55digCZwbig5yQsA',
  'refused-but-wins':
    '#w0.XWFa3_oBBgIfAAAABA1GcmVzaCBjbHVzdGVyBwqA6jBxBAEBeAExAQEZogIBAhYkDgEDFiEOAQQWIA4BBRYjDgEGIvSUHnEFAQF5ATIBASOpthQBKwizrb0EAAAACccuvxg',
  'minority-while-playing':
    '#w1.ZrI3IjhjZGOSZ2BgYFEOL8osSS1WyM9TSMovyVAozkwB8dIUEhUKEotKMksy8_PYWbddkyhkYWSsYDSc8CSek4mJmYWZkYl17yQRRpBwJaNR32WWQiaQAuN7O9l5OWbff80INJ0z4HpuEAA',
  'voter-times-out':
    '#w0.Qt9rE4cBBgIfAAAAAwMEJEEgdm90ZXIgdGltZXMgb3V0IHJpZ2h0IGFmdGVyIHZvdGluZwcBo-8UAUUIo-8UAwAACYxW9gI',
  'committed-unknown':
    '#w1.RaWVXVNjZGOSZ2BgYFHwyS_OzEtXKMlIVchJTUxJLVJIKS0CiSQqlBdllqSyM63bIVHIwshYwWi4ZzqbEkfz-clMQJ2c7Z2qzwE',
  'removed-and-leaderless':
    '#w0.TRkjF5kBBgIfAAAABBFMb3NpbmcgdGhlIGxlYWRlcgcEgOowcQQBAXgBMQEBGaIC05wIAR0AAQHljAIBIgiFt0sCAAAWB3RpbWVPdXQJnZEv1w',
  'loner-returns': '#w0.Nt7MOv8BBgIOAAAABA1sb25lci1yZXR1cm5zBwPQD0ew0gkJAgEBBAIDBAWA8lcNCL4MAAAACQ3rgpE',
  'retry-succeeds':
    '#w1.Th6yaNJjZGOSZ2BgYFHwyS_OzEtXKMlIVchJTUxJLVJIKS0CiSQqlBdllqSyMz9aJlbIwshYwWh4dgULo9KtHTKFzGAuR_OqRYxAQzg_bi48DAA',
  'three-leaders-crash':
    '#w0.SS1-pEIBBgIfAAAABBNMb3NpbmcgdGhlIG1ham9yaXR5BwSKnBcimdAbASPpxRkBJMz0RisIuYyWAQIAABYKbWFpbi9ldmVudAkz31cy',
  'change-never-finishes':
    '#w0.dyvV8-IBBgIfAAAABBtBIGxlYWRlcplAcyBjcmFzaCBhbmQgcmV0dXJuBw0AFAEVAc6AKHEEAQF4ATHPnggBHQADAQIDzZgGASMBAiSZ2hEBIAECIQEDIgEEKQEFKgEGKwEHLAEILQjf6GUCAAAWB3JlcXVlc3QJlw3k4w',
  'heartbeat-to-crashed':
    '#w1.YBHjtZ1jZGOSZ2BgYFHwyS_OzEtXKMlIVchJTUxJLVJIKS0CiSQqlBdllqSys946oVHIwshYwWjIyCi5iOnfFgkQt5LRCMRlub6KiVGJ4_H5OCYGBjGOxLy8_NK85FTOTYX32AE',
}

/** Decodes one of `REPORTED_LINKS`. Its `view` is where the link opens. */
export async function loadReportedRun(name: keyof typeof REPORTED_LINKS): Promise<Scenario> {
  const decoded = await decodeScenarioLink(REPORTED_LINKS[name])
  if (!decoded.ok) throw new Error(decoded.sentence)
  return decoded.scenario
}
