<script setup lang="ts">
import { read } from '../../api/answers'
import { t } from './words'

// What a sign-in code from the service counter ("window") does not allow, and where to do that instead.

const codeDeliveryQuery = read(() => '/sessions/code-delivery')
</script>

<template>
  <p class="soft">{{ codeDeliveryQuery.answer.value?.by_phone ? t.limits : t.limitsWithoutCodes }}</p>
</template>
