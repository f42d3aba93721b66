# Tells a program another wall clock. ClockPatch puts this behind the end of the vDSO, and jumps
# here from its functions. x86-64. After a change:
#
#   as wall-clock.s -o wall-clock.o && objcopy -O binary -j .text wall-clock.o wall-clock.bin
#   xxd -p -c 32 wall-clock.bin >wall-clock.hex
#
# The places of its parts come first, for MachineCode.
	.text
start:	.long	which - start, clock_gettime - start, gettimeofday - start, time - start, old - start
	.balign	32, 0

clock_gettime:				# (edi: which clock, rsi: where to)
	test	%edi, %edi		# CLOCK_REALTIME
	je	1f
	cmp	$5, %edi		# CLOCK_REALTIME_COARSE
	je	1f
	cmp	$11, %edi		# CLOCK_TAI
	jne	old			# Every other clock stays true.
1:	push	%rsi
	call	old
	pop	%rsi
	test	%eax, %eax
	jne	9f
	imul	$1000000000, (%rsi), %rcx
	add	8(%rsi), %rcx		# The true time in ns.
2:	movzbl	which(%rip), %r8d
	mov	%r8d, %r9d
	and	$1, %r9d
	shl	$5, %r9d
	lea	settings(%rip), %r10
	add	%r9, %r10
	xor	%edx, %edx
	mov	%rcx, %rax
	sub	8(%r10), %rax		# Since when the rate holds.
	cmovs	%rdx, %rax
	imulq	16(%r10)		# The rate - 1, with 32 bits behind the point.
	shrd	$32, %rdx, %rax
	add	(%r10), %rax		# The offset.
	cmp	which(%rip), %r8b	# If they changed meanwhile: once more.
	jne	2b
	add	%rcx, %rax
	cqo
	mov	$1000000000, %ecx
	idiv	%rcx
	test	%rdx, %rdx
	jns	3f
	add	%rcx, %rdx		# Before 1970.
	dec	%rax
3:	mov	%rax, (%rsi)
	mov	%rdx, 8(%rsi)
	xor	%eax, %eax
9:	ret

gettimeofday:				# (rdi: where to, rsi: where to for the time zone)
	test	%rsi, %rsi
	je	1f
	push	%rdi
	xor	%edi, %edi
	mov	$96, %eax		# The system call of that name knows the time zone.
	syscall
	pop	%rdi
1:	test	%rdi, %rdi
	je	2f
	push	%rdi
	sub	$16, %rsp
	xor	%edi, %edi
	mov	%rsp, %rsi
	call	clock_gettime
	pop	%rcx
	pop	%rax
	pop	%rdi
	mov	%rcx, (%rdi)
	xor	%edx, %edx
	mov	$1000, %ecx
	div	%ecx
	mov	%rax, 8(%rdi)
2:	xor	%eax, %eax
	ret

time:	push	%rdi			# (rdi: where to, or 0)
	sub	$16, %rsp
	mov	$5, %edi
	mov	%rsp, %rsi
	call	clock_gettime
	pop	%rax
	pop	%rcx
	pop	%rdi
	test	%rdi, %rdi
	je	1f
	mov	%rax, (%rdi)
1:	ret

# Here ClockPatch writes how the old clock_gettime begins, and a jump behind that. What stands here
# does for a beginning that it can't move.
	.balign	8, 0x90
old:	mov	$228, %eax
	syscall
	ret
	.balign	8, 0x90
	.fill	40, 1, 0x90

# Two settings, of which the lowest bit of the first byte names one, and a mark: see WallClock.
	.balign	32, 0x90
which:	.quad	0
	.ascii	"ARIADNE1"
	.balign	32, 0
settings:
	.fill	64, 1, 0
