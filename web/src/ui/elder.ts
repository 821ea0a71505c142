import { ref } from 'vue'

/** 长辈模式: larger text and fewer steps, on this device. */
export const isElder = ref(false)

export function setElder(isOn: boolean): void {
  isElder.value = isOn
  if (isOn) document.documentElement.dataset.elder = localStorage.elder = '1'
  else {
    delete document.documentElement.dataset.elder
    localStorage.removeItem('elder')
  }
}
